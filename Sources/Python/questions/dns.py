"""Asks a name server for the names in its own settings, over UDP and TCP.

Python has no client for a chosen server. No address is read, since it may change on purpose.
"""

import socket
import struct
from typing import NamedTuple

from asking import Asking, Port, in_parallel, in_words

TYPES = {"A": 1, "SOA": 6, "MX": 15}
CODES = {0: "no record", 2: "SERVFAIL", 3: "NXDOMAIN", 5: "REFUSED"}
MOST_GUESSES, MOST_NAMES = 100, 20
CNAME, NXDOMAIN, AUTHORITATIVE, POINTER = 5, 3, 0x400, 0xC0
MOST_ALIASES, MOST_LABELS = 8, 255


class Reply(NamedTuple):
    code: int
    is_authoritative: bool
    has_record: bool
    # The name to which its last alias leads.
    alias: str | None


def exchange(asking: Asking, port: Port, transport: str, message: bytes) -> bytes:
    if transport == "TCP":
        with asking.connect(port, 2) as stream:
            stream.sendall(len(message).to_bytes(2) + message)
            with stream.makefile("rb") as received:
                return received.read(int.from_bytes(received.read(2)))
    with socket.socket(type=socket.SOCK_DGRAM) as datagrams:
        datagrams.settimeout(2 * asking.slowdown)
        datagrams.connect((asking.addresses[port.machine], port.number))
        datagrams.send(message)
        return datagrams.recv(512)


def name_at(message: bytes, place: int) -> tuple[str, int]:
    """A name, and the place after it. Its end may be a pointer to an earlier name."""
    labels: list[str] = []
    after = 0
    for _ in range(MOST_LABELS):
        if (length := message[place]) == 0:
            break
        if length >= POINTER:
            after = after or place + 2
            place = (length - POINTER) * 256 + message[place + 1]
        else:
            labels.append(message[place + 1 : place + 1 + length].decode(errors="replace"))
            place += 1 + length
    return ".".join(labels), after or place + 1


def reply(asking: Asking, port: Port, name: str, kind: str, transport: str) -> Reply:
    """The query does not ask for recursion."""
    labels = b"".join(bytes([len(label)]) + label for label in name.encode()[:253].split(b"."))
    question = struct.pack("!6H", 1, 0, 1, 0, 0, 0) + labels + struct.pack("!BHH", 0, TYPES[kind], 1)
    message = exchange(asking, port, transport, question)
    _, flags, _, count = struct.unpack_from("!4H", message)
    place, has_record, alias = len(question), False, None
    for _ in range(count):
        place = name_at(message, place)[1]
        found, _, _, length = struct.unpack_from("!HHIH", message, place)
        has_record |= found == TYPES[kind]
        alias = name_at(message, place + 10)[0] if found == CNAME else alias
        place += 10 + length
    return Reply(flags & 0xF, bool(flags & AUTHORITATIVE), has_record, alias)


def query(asking: Asking, port: Port, name: str, kind: str, transport: str = "UDP") -> tuple[str, str]:
    """The outcome and its words. An alias is followed for as long as this server knows the names."""
    elsewhere = "works", "an alias of a name that another server has"
    for step in range(MOST_ALIASES):
        try:
            found = reply(asking, port, name, kind, transport)
        except (OSError, IndexError, struct.error) as error:
            return elsewhere if step else ("silent", in_words(error))
        if found.has_record:
            return "works", "a record"
        if not found.alias and not step:
            return "missing", CODES.get(found.code, "an error")
        name = found.alias or name
        if found.code == NXDOMAIN or (found.is_authoritative and not found.alias):
            return "missing", f"an alias of {name}, which has no record"
        if not found.alias:
            return elsewhere
    return "missing", "aliases without an end"


def choose(asking: Asking, port: Port) -> list[tuple[str, str]]:
    def answered(names: list[str], kind: str) -> list[tuple[str, str]]:
        outcomes = in_parallel(lambda name: query(asking, port, name, kind)[0], names[:MOST_GUESSES])
        return [(name, kind) for name, outcome in zip(names, outcomes, strict=False) if outcome == "works"]

    listener = asking.listener(port)
    names = [name for name in listener.get("names", []) if not name.endswith(".arpa")]
    zones = [zone for zone, _ in answered(names, "SOA")]
    # Only the primary has the file of a zone.
    labels = [one for machine in asking.views for one in asking.listener(Port(machine, port.number)).get("labels", [])]
    in_zones = [f"{label}.{zone}" for zone in zones for label in labels]
    return (answered(zones, "MX") + answered(list(dict.fromkeys(in_zones + names)), "A"))[:MOST_NAMES]


def ask(asking: Asking, port: Port) -> None:
    def ask_one(question: tuple[str, str, str]) -> None:
        name, kind, transport = question
        asking.answer("name", port, f"name {name} ({kind} over {transport})", *query(asking, port, *question))

    chosen = asking.questions(f"names of {port.machine}", lambda: choose(asking, port))
    in_parallel(ask_one, [(name, kind, transport) for name, kind in chosen for transport in ("UDP", "TCP")], most=10)
