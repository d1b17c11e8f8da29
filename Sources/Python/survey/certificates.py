"""What stays of a certificate when its authority issues it again."""

import base64
import calendar
import contextlib
import re
import time
from typing import NamedTuple

CERTIFICATE = re.compile(rb"\s*-----BEGIN CERTIFICATE-----([^-]+)")
EXTENSIONS, ALTERNATIVE_NAMES = 0xA3, b"\x55\x1d\x11"
COMMON_NAME = b"\x55\x04\x03"
DNS_NAME = 0x82
ADDRESS = 0x87
IN_KUBECONFIG = re.compile(rb"(?<=client-certificate-data: )\S+")


class Certificate(NamedTuple):
    names: list[str]
    begins: int
    ends: int
    signs_itself: bool


def decoded(certificate: bytes) -> Certificate:
    """Reads DER. Most clients take the common name only if there is no other, and browsers never do."""
    signed = elements(elements(elements(certificate)[0][1])[0][1])
    _, _, issuer, validity, subject, *_ = (content for tag, content in signed if tag < 0x80)
    extensions = (
        [elements(one) for _, one in elements(elements(signed[-1][1])[0][1])] if signed[-1][0] == EXTENSIONS else []
    )
    listed = (
        name for one in extensions if one[0][1] == ALTERNATIVE_NAMES for name in elements(elements(one[-1][1])[0][1])
    )
    names = [
        name.decode(errors="replace") if tag == DNS_NAME else ".".join(map(str, name))
        for tag, name in listed
        if tag == DNS_NAME or (tag == ADDRESS and len(name) == 4)
    ]
    attributes = (elements(elements(one)[0][1]) for _, one in elements(subject))
    common = [f"CN={value[1].decode(errors='replace')}" for kind, value in attributes if kind[1] == COMMON_NAME]
    # A year of two digits stands for 1950 to 2049.
    times = (one if len(one) > 13 else (b"20" if one < b"50" else b"19") + one for _, one in elements(validity))
    begins, ends = (calendar.timegm(time.strptime(one.decode(), "%Y%m%d%H%M%SZ")) for one in times)
    return Certificate(names or common, begins, ends, issuer == subject)


def by_names(text: bytes) -> bytes:
    """A PEM file or a kubeconfig, with the issuer and the names in place of its own certificate. The chain stays."""
    if names := issued_to(text):
        return names.encode() + CERTIFICATE.sub(b"", text, count=1)
    with contextlib.suppress(ValueError):
        return IN_KUBECONFIG.sub(lambda found: by_names(base64.b64decode(found[0])), text)
    return text


def issued_to(text: bytes) -> str | None:
    """The issuer and the names of a certificate. Nothing for one that signs itself, since no other can replace it."""
    with contextlib.suppress(ValueError, IndexError):
        if found := CERTIFICATE.match(text):
            signed = elements(elements(elements(base64.b64decode(found[1]))[0][1])[0][1])
            _, _, issuer, _, subject, *_ = (content for tag, content in signed if tag < 0x80)
            extensions = elements(elements(signed[-1][1])[0][1]) if signed[-1][0] == EXTENSIONS else []
            names = [content for _, content in extensions if elements(content)[0][1] == ALTERNATIVE_NAMES]
            return str([issuer, subject, names]) if issuer != subject else None
    return None


def elements(encoded: bytes) -> list[tuple[int, bytes]]:
    """The tags and contents of values in DER. Python's own library decodes only the certificate of a peer."""
    found = []
    while encoded:
        start = 2 + max(0, encoded[1] - 0x80)
        end = start + (int.from_bytes(encoded[2:start]) or encoded[1])
        found.append((encoded[0], encoded[start:end]))
        encoded = encoded[end:]
    return found
