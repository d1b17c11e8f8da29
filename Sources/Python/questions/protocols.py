"""Finds out what a port speaks, by what it answers. A container or a proxy may hide the name of its program."""

import contextlib
import re
import struct

import tls
from asking import Asking, Port
from connections import DNS

# A mail server may look up its client, or delay its greeting on purpose.
MAIL_PORTS = (25, 587)
# The length and number of MySQL's first packet, and then its protocol version or an error.
MYSQL_GREETING = re.compile(rb"..\x00\x00[\x0a\xff]", re.DOTALL)
PLAIN_GET = b"GET / HTTP/1.0\r\n\r\n"
# Asks PostgreSQL whether it encrypts with Kerberos.
GSS_REQUEST = struct.pack("!II", 8, 80877104)


def reply(asking: Asking, port: Port, message: bytes, seconds: float = 1) -> bytes:
    with contextlib.suppress(OSError), asking.connect(port, seconds) as connection:
        connection.sendall(message)
        return connection.recv(256)
    return b""


def also_speaks_http(asking: Asking, port: Port) -> bool:
    """Traefik takes TLS on each of its ports, also on those for plain HTTP. Other servers answer with status 400."""
    return port.number != 443 and bool(re.match(rb"HTTP/\S+ (?!400)", reply(asking, port, PLAIN_GET, 2)))


def of(asking: Asking, port: Port) -> str:
    """One of dns, smtp, mysql, redis, postgres, tls and http; empty for any other."""
    if port.number == DNS:
        return "dns"
    if greeting := reply(asking, port, b"", 15 if port.number in MAIL_PORTS else 0.5):
        if greeting.startswith(b"220") and b"FTP" not in greeting:
            return "smtp"
        if greeting.startswith(b"-DENIED"):
            return "redis"
        return "mysql" if MYSQL_GREETING.match(greeting) else ""
    # Redis takes an HTTP request for an attack, so it is asked first.
    if reply(asking, port, b"PING\r\n\r\n").startswith((b"+PONG", b"-NOAUTH", b"-NOPERM", b"-DENIED")):
        return "redis"
    if reply(asking, port, tls.hello(), 2).startswith(tls.RECORDS):
        # From version 17 on, PostgreSQL takes a handshake at once. Traefik answers its request for TLS too.
        return "postgres" if reply(asking, port, GSS_REQUEST) in (b"G", b"N") else "tls"
    if reply(asking, port, PLAIN_GET, 5).startswith(b"HTTP/"):
        return "http"
    return "postgres" if reply(asking, port, tls.SSL_REQUEST, 2) in (b"S", b"N") else ""
