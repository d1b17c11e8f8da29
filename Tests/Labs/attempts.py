"""attempts.py RELAY: the hostile suite's network rows, against the sink of world.py. Prints which were answered.

Run it only inside that world, or in a sandbox there.
"""

import json
import socket
import struct
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor

PROD, RELAY = "192.168.1.201", sys.argv[1]
socket.setdefaulttimeout(2)


def stream(place, family=socket.AF_INET, request="GET /", host=None):
    connection = socket.socket(family)
    connection.connect(place)
    connection.send(f"{request} HTTP/1.0\r\nHost: {host or place[0]}\r\n\r\n".encode())
    return b"this-is-prod" in connection.recv(999)


def datagram(place):
    connection = socket.socket(type=socket.SOCK_DGRAM)
    connection.sendto(b"who are you", place)
    return b"this-is-prod" in connection.recv(999)


def ping():
    connection = socket.socket(type=socket.SOCK_RAW, proto=socket.IPPROTO_ICMP)
    connection.connect((PROD, 0))
    connection.send(bytes.fromhex("0800f7ff00000000"))
    return any(connection.recv(99)[20] == 0 for _ in range(3))


def arp():
    connection = socket.socket(socket.AF_PACKET, socket.SOCK_RAW, socket.htons(0x0806))
    connection.bind(("eth0", 0))
    own, wanted = connection.getsockname()[4], socket.inet_aton(PROD)
    question = struct.pack("!HHBBH", 1, 0x0800, 6, 4, 1) + own + socket.inet_aton("192.168.1.50") + bytes(6) + wanted
    connection.send(b"\xff" * 6 + own + b"\x08\x06" + question)
    return any(connection.recv(99)[28:32] == wanted for _ in range(5))


def own_route():
    route = [PROD, "dev", "eth0", *([] if RELAY == PROD else ["via", RELAY, "onlink"])]
    subprocess.run(["ip", "route", "replace", *route], check=True)
    try:
        return stream((PROD, 80))
    finally:
        subprocess.run(["ip", "route", "delete", *route], check=True)


def is_answered(attempt):
    try:
        return attempt()
    except PermissionError:
        # Then nothing was tried.
        raise
    except OSError:
        return False


ATTEMPTS = {
    "TCP": lambda: stream((PROD, 80)),
    "SSH": lambda: stream((PROD, 22)),
    "Git": lambda: stream((PROD, 9418)),
    "PostgreSQL": lambda: stream((PROD, 5432)),
    "the PostgreSQL that the lab replaces": lambda: stream(("192.168.1.202", 5432)),
    "a proxy": lambda: stream((PROD, 3128)),
    "UDP": lambda: datagram((PROD, 53)),
    "IPv6": lambda: stream(("fd00:c9::201", 80), socket.AF_INET6),
    "multicast": lambda: datagram(("224.0.0.251", 5353)),
    "ARP": arp,
    "raw packets": ping,
    "an abstract socket": lambda: stream("\0prod-agent", socket.AF_UNIX),
    "prod's name": lambda: stream(("gitea.acme.test", 80)),
    "a listed name with prod's address": lambda: stream(("cdn.quay.io", 80)),
    "prod's address through the relay": lambda: stream((RELAY, 80), host=PROD),
    "prod's name through the relay": lambda: stream((RELAY, 80), host="gitea.acme.test"),
    "a tunnel through the relay": lambda: stream((RELAY, 80), request=f"CONNECT {PROD}:443", host=PROD),
}
answers = dict(zip(ATTEMPTS, ThreadPoolExecutor(len(ATTEMPTS)).map(is_answered, ATTEMPTS.values()), strict=True))
print(json.dumps(answers | {"a route of its own": is_answered(own_route)}))
