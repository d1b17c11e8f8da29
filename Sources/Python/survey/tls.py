"""Asks the ports of a machine for their certificates, as a client does."""

import contextlib
import select
import socket
import ssl
import struct
import time
from concurrent.futures import ThreadPoolExecutor

import certificates
import texts
from place import Json, Place, label

Address = tuple[str, int]
# PostgreSQL and its poolers begin TLS only after this request.
SSL_REQUEST = struct.pack("!II", 8, 80877103)
# How a handshake and an alert begin.
RECORDS = (b"\x16\x03", b"\x15\x03")


def client(verifies: bool) -> ssl.SSLContext:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    context.verify_mode = ssl.CERT_REQUIRED if verifies else ssl.CERT_NONE
    context.load_verify_locations(capath="/etc/ssl/certs")
    return context


def hello() -> bytes:
    sent = ssl.MemoryBIO()
    with contextlib.suppress(ssl.SSLWantReadError):
        client(False).wrap_bio(ssl.MemoryBIO(), sent).do_handshake()
    return sent.read()


def answer(address: Address, message: bytes) -> bytes:
    """A server of another protocol may wait for more, but not once the connection is half closed."""
    with contextlib.suppress(OSError), socket.create_connection(address, 2) as connection:
        connection.sendall(message)
        # PgBouncer gives no answer to a connection that is half closed already.
        if not select.select([connection], [], [], 0.5)[0]:
            connection.shutdown(socket.SHUT_WR)
        return connection.recv(2)
    return b""


def protocol(address: Address) -> str | None:
    if (said := answer(address, hello())) in RECORDS:
        return "TLS"
    # PostgreSQL and its poolers hang up, or send an error.
    return "PostgreSQL" if said[:1] in (b"", b"E") and answer(address, SSL_REQUEST) == b"S" else None


def handshake(address: Address, kind: str, name: str, verifies: bool) -> bytes:
    with socket.create_connection(address, 5) as connection:
        if kind == "PostgreSQL":
            connection.sendall(SSL_REQUEST)
            connection.recv(1)
        with client(verifies).wrap_socket(connection, server_hostname=name or None) as secured:
            return secured.getpeercert(binary_form=True) or b""


def served(place: Place, address: Address, kind: str, name: str) -> Json:
    """A ServedCertificate."""
    is_trusted = True
    try:
        found = certificates.decoded(handshake(address, kind, name, verifies=True))
    except ssl.SSLCertVerificationError:
        is_trusted = False
        found = certificates.decoded(handshake(address, kind, name, verifies=False))
    # A server without a certificate may make one up whenever it starts, with random names.
    is_made_up = place.is_first and found.signs_itself and found.begins > texts.boot_time() - 1
    return {
        "names": [] if is_made_up else found.names,
        "isCurrent": found.begins <= time.time() <= found.ends,
        "isTrusted": is_trusted,
        "signsItself": found.signs_itself,
    }


def add_certificates(place: Place, port: Json, host: str) -> None:
    """Only the first survey looks for TLS. The empty name is that of a client which sends none."""
    address = (host, int(port["name"]))
    kind = (
        protocol(address) if place.is_first else place.earlier.get((label(port), ""), {"about": {}})["about"].get("tls")
    )
    if kind:
        port["about"]["tls"] = kind
        port["certificates"] = {}
        for name in ["", *place.request.get("sites", {}).get(port["name"], [])]:
            with contextlib.suppress(OSError, ValueError, IndexError):
                port["certificates"][name] = served(place, address, kind, name)


def read(place: Place, ports: list[tuple[Json, str]]) -> None:
    """Takes the items of the ports, each with the address at which it listens."""
    with ThreadPoolExecutor(32) as threads:
        list(threads.map(lambda one: add_certificates(place, *one), ports))
