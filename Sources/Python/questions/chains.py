"""Asks whether a client that trusts only the base's authorities still accepts each certificate. OpenSSL decides."""

import contextlib
import glob
import os
import re
import ssl
import subprocess
import tempfile
from typing import NamedTuple
from urllib.parse import urlsplit

import certificates
import web
from asking import Asking, Port, in_parallel

PEM = re.compile(r"-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----")
VERDICT = re.compile(r"(?m)^Verification(?:: OK| error: (.*))")
ADDRESS = re.compile(r"[\d.]+")
# A larger file is a bundle of the public authorities.
MOST_BYTES = 1 << 15


class Question(NamedTuple):
    machine: str
    number: int
    protocol: str
    name: str
    checks_name: bool = True
    # If the lab does not have the authority's certificate: how the chain of the base has named it.
    issuer: str | None = None
    needs_alternative_name: bool = False


def signs_itself(certificate: str) -> bool:
    return certificates.decoded(ssl.PEM_cert_to_DER_cert(certificate)).signs_itself


def has_alternative_name(certificate: str, like: str) -> bool:
    """Whether it lists a host name, or else an address. Unlike browsers and Go, OpenSSL also takes the common name."""
    names = certificates.decoded(ssl.PEM_cert_to_DER_cert(certificate)).names
    is_address = bool(ADDRESS.fullmatch(like))
    return any(not name.startswith("CN=") and bool(ADDRESS.fullmatch(name)) == is_address for name in names)


def authorities_in(folders: list[str]) -> list[str]:
    """The root certificates that a client may have been given. Debian has only links to the public ones."""
    patterns = [
        f"{folder}{'/*' * depth}.{end}" for folder in folders for depth in range(1, 5) for end in ("crt", "pem")
    ]
    found: set[str] = set()
    for path in (path for pattern in patterns for path in glob.glob(pattern)):
        with contextlib.suppress(OSError, ValueError, IndexError):
            if not os.path.islink(path) and 0 < os.path.getsize(path) < MOST_BYTES:
                with open(path) as file:
                    own = PEM.findall(file.read())
                found.update(own if all(map(signs_itself, own)) else [])
    return sorted(found)


def handshake(asking: Asking, question: Question, trusted: str) -> tuple[list[str], str | None]:
    """The chain that is served, and why it is refused."""
    address = f"{asking.addresses[question.machine]}:{question.number}"
    command = ["timeout", str(10 * asking.slowdown), "openssl", "s_client", "-connect", address, "-showcerts"]
    command += ["-servername", question.name, "-no-CApath", "-no-CAstore"]
    command += ["-CAfile", trusted] if os.path.getsize(trusted) else ["-no-CAfile"]
    command += ["-verify_hostname", question.name] if question.checks_name else []
    command += [] if question.protocol == "tls" else ["-starttls", question.protocol]
    printed = subprocess.run(command, input="", capture_output=True, text=True, errors="replace").stdout
    verdict = VERDICT.search(printed)
    return PEM.findall(printed), verdict[1] if verdict else "the handshake has failed"


def issuer_of(certificate: str) -> str:
    command = ["openssl", "x509", "-noout", "-issuer", "-ext", "authorityKeyIdentifier"]
    return subprocess.run(command, input=certificate, capture_output=True, text=True, check=True).stdout


def strictest(asking: Asking, question: Question, trusted: str) -> Question | None:
    """The most that a client can demand of the base. Nobody is known to accept what a server has signed itself."""
    chain, refusal = handshake(asking, question, trusted)
    if not chain or signs_itself(chain[0]):
        return None
    question = question._replace(needs_alternative_name=has_alternative_name(chain[0], question.name))
    if refusal is None:
        return question
    question = question._replace(checks_name=False)
    if handshake(asking, question, trusted)[1] is None:
        return question
    return None if signs_itself(chain[-1]) else question._replace(issuer=issuer_of(chain[-1]))


def choose(asking: Asking, spoken: dict[Port, str], entrances: list[tuple[str, str]], trusted: str) -> list[Question]:
    guesses = []
    for port, protocol in spoken.items():
        if protocol in ("tls", "postgres", "smtp"):
            names = {urlsplit(url).hostname or "" for machine, url in entrances if web.port_of(machine, url) == port}
            guesses += [Question(*port, protocol, name) for name in sorted(names) or [port.machine]]
    return list(filter(None, in_parallel(lambda guess: strictest(asking, guess, trusted), guesses, most=8)))


def ask_one(asking: Asking, question: Question, trusted: str) -> None:
    chain, refusal = handshake(asking, question, trusted)
    if question.issuer:
        refusal = (
            None if question.issuer in map(issuer_of, chain) else "its chain no longer leads to the same authority"
        )
    if chain and question.needs_alternative_name and not has_alternative_name(chain[0], question.name):
        refusal = refusal or "it has no alternative name, which browsers and programs in Go need"
    outcome, said = ("broken" if refusal else "works", refusal or "") if chain else ("silent", "none is served")
    name = f"certificate for {question.name} on port {question.number}"
    asking.answer("certificate", Port(question.machine, question.number), name, outcome, said)


def ask(asking: Asking, spoken: dict[Port, str], entrances: list[tuple[str, str]]) -> None:
    def all_authorities() -> set[str]:
        return set(authorities_in(["/safe", "."])).union(*(view["authorities"] for view in asking.views.values()))

    with tempfile.NamedTemporaryFile("w", dir="/dev/shm") as trusted:
        trusted.writelines(f"{one}\n" for one in asking.questions("authorities", all_authorities))
        trusted.flush()
        chosen = asking.questions("certificates", lambda: choose(asking, spoken, entrances, trusted.name))
        questions = [question for question in map(Question._make, chosen) if question.machine in asking.views]
        in_parallel(lambda question: ask_one(asking, question, trusted.name), questions, most=8)
