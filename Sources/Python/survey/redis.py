"""Reads each Redis, Valkey or KeyDB of a machine. A key that expires is a cache's, and is left out."""

import contextlib
import glob
import io
import re
from collections.abc import Iterator, Sequence
from typing import Any

from configuration import Configuration
from place import Json, Place, Unreadable
from processes import Process
from rows import add_keys

Command = Sequence[bytes | str]
# For each type, the command that prints a key's members, and how many answers make one. A restore changes DUMP's.
MEMBERS: dict[bytes, tuple[str, int]] = {
    b"string": ("MGET {}", 1),
    b"list": ("LRANGE {} 0 -1", 1),
    b"set": ("SMEMBERS {}", 1),
    b"hash": ("HGETALL {}", 2),
    b"zset": ("ZRANGE {} 0 -1 WITHSCORES", 2),
    b"stream": ("XRANGE {} - +", 1),
}
USUAL_SETTINGS = ("etc/redis/*.conf", "etc/valkey/*.conf", "etc/keydb/*.conf", "opt/bitnami/*/etc/*.conf")
PASSWORD = re.compile(r"""(?m)(?:^|--)requirepass[\s\0]+["']?([^\s\0"']+)""")


class Refusal(Unreadable):
    """The server's answer was an error."""


class Connection:
    """Speaks RESP itself, since an image need not have a client, and redis-cli does not print values exactly."""

    def __init__(self, stream: io.BufferedRWPair) -> None:
        self.stream = stream

    def answer(self) -> Any:
        line = self.stream.readline()
        sign, rest = line[:1], line[1:-2]
        if sign == b"$":
            return None if int(rest) < 0 else self.stream.read(int(rest) + 2)[:-2]
        if sign == b"*":
            return [self.answer() for _ in range(int(rest))]
        if sign not in (b"+", b":", b"-"):
            raise Unreadable("it does not answer in plain RESP; TLS is not supported")
        return Refusal(rest.decode(errors="replace")) if sign == b"-" else rest

    def ask_all(self, commands: Sequence[Command]) -> list[Any]:
        for command in commands:
            words = [word.encode() if isinstance(word, str) else word for word in command]
            self.stream.write(b"*%d\r\n" % len(words) + b"".join(b"$%d\r\n%s\r\n" % (len(w), w) for w in words))
        self.stream.flush()
        return [self.answer() for _ in commands]

    def ask(self, *command: bytes | str) -> Any:
        if isinstance(answer := self.ask_all([command])[0], Refusal):
            raise answer
        return answer

    def setting(self, name: str) -> str | None:
        """Nothing if the server does not say. Some have CONFIG switched off."""
        with contextlib.suppress(Refusal, IndexError):
            return str(self.ask("CONFIG", "GET", name)[1].decode())
        return None

    def keys(self) -> Iterator[tuple[bytes, list[bytes]]]:
        cursor = b"0"
        while True:
            cursor, names = self.ask("SCAN", cursor, "COUNT", "1000")
            kinds = self.ask_all([("TYPE", name) for name in names])
            lives = self.ask_all([("TTL", name) for name in names])
            lasting = [(name, kind) for name, kind, life in zip(names, kinds, lives, strict=True) if life == b"-1"]
            asked = [(name, *MEMBERS.get(kind, ("DUMP {}", 1))) for name, kind in lasting]
            commands = [[name if word == "{}" else word for word in command.split()] for name, command, _ in asked]
            for (name, _, size), answer in zip(asked, self.ask_all(commands), strict=True):
                members = answer if isinstance(answer, list) else [answer]
                yield name, [ascii(members[at : at + size]).encode() for at in range(0, len(members), size)]
            if cursor == b"0":
                return


def passwords(place: Place, process: Process) -> list[str]:
    configured = Configuration(place, process)
    paths = [word for argument in configured.arguments for word in argument.split() if word.endswith(".conf")]
    paths += [f"/{path}" for usual in USUAL_SETTINGS for path in glob.glob(usual, root_dir=f"/proc/{process.pid}/root")]
    texts = ["\0".join(configured.arguments), *map(configured.text, paths)]
    return configured.values(r"(REDIS|VALKEY|KEYDB)\w*(PASSWORD|AUTH)") + PASSWORD.findall("\n".join(texts))


def read_server(place: Place, process: Process, item: Json) -> None:
    if not (addresses := process.addresses()):
        raise Unreadable("it does not listen")
    with process.connect(addresses[0]) as socket, socket.makefile("rwb") as stream:
        server = Connection(stream)
        if "NOAUTH" in str(server.ask_all([["PING"]])):
            server.ask_all([("AUTH", password) for password in passwords(place, process)])
        databases = re.findall(rb"db(\d+):", server.ask("INFO", "keyspace"))
        names = (server.setting(name) for name in ("dbfilename", "appenddirname", "appendfilename"))
        item["about"]["files"] = "/".join(filter(None, names)) or item["about"]["files"]
        # One that saves nothing is a cache.
        if (server.setting("save"), server.setting("appendonly")) != ("", "no"):
            for number in databases:
                server.ask("SELECT", number)
                add_keys(place, item, server.keys(), "" if number == b"0" else f" of database {int(number)}")


def read(place: Place) -> None:
    for process in place.servers("redis-server", "valkey-server", "keydb-server"):
        ports = sorted(address[1] for address in process.addresses() if isinstance(address, tuple))
        name = "Redis{where}" + (f" on port {ports[0]}" if ports and 6379 not in ports else "")
        item = place.add_server(process, name, isExtra=True)
        item["about"]["files"] = "dump.rdb/appendonlydir/appendonly.aof"
        with place.reading(item, "keyspace"):
            read_server(place, process, item)
