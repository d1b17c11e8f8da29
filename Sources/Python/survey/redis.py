"""Reads each Redis, Valkey or KeyDB of a machine. A key or a field that expires is a cache's, and is left out."""

import contextlib
import glob
import hashlib
import io
import itertools
import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import Any

from configuration import Configuration
from place import Json, Place, Unreadable
from processes import Process
from rows import add_keys, definition

Command = Sequence[bytes | str]
ALL = str(2**31 - 1)
# For each type, the command that prints a key's members, and how many answers make one. A restore changes DUMP's.
MEMBERS: dict[bytes, tuple[str, int]] = {
    b"string": ("MGET {}", 1),
    b"list": ("LRANGE {} 0 -1", 1),
    b"set": ("SMEMBERS {}", 1),
    b"hash": ("HGETALL {}", 2),
    b"zset": ("ZRANGE {} 0 -1 WITHSCORES", 2),
    b"stream": ("XRANGE {} - +", 1),
    b"vectorset": (f"VRANDMEMBER {{}} {ALL}", 1),
}
USUAL_SETTINGS = ("etc/redis/*.conf", "etc/valkey/*.conf", "etc/keydb/*.conf", "opt/bitnami/*/etc/*.conf")
# A user of an ACL who may do all, and whose password is not only there as a hash.
ADMINISTRATOR = re.compile(r"(?m)^user (\S+)(?=.* (?:\+@all|allcommands)).* >(\S+)")
HASHED_ADMINISTRATOR = re.compile(r"(?m)^user (\S+)(?=.* (?:\+@all|allcommands)).* #([0-9a-f]{64})")
NO_LOGIN = "it needs a login; put `user NAME on >PASSWORD ~* +@all` into a file such as /etc/redis/drill.conf"
NO_LOGIN_OF_POD = "it needs a login with `+@all`, and neither the variables nor the Secrets of its pod have one"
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
        # An error may go on to quote the command.
        return Refusal(rest.decode(errors="replace").partition(", with args")[0]) if sign == b"-" else rest

    def ask_all(self, commands: Sequence[Command]) -> list[Any]:
        for command in commands:
            words = [word.encode() if isinstance(word, str) else word for word in command]
            self.stream.write(b"*%d\r\n" % len(words) + b"".join(b"$%d\r\n%s\r\n" % (len(w), w) for w in words))
        self.stream.flush()
        return [self.answer() for _ in commands]

    def answers(self, commands: Sequence[Command]) -> list[Any]:
        """The same, but a refusal is raised."""
        answers = self.ask_all(commands)
        if refusal := next((one for one in answers if isinstance(one, Refusal)), None):
            raise refusal
        return answers

    def ask(self, *command: bytes | str) -> Any:
        return self.answers([command])[0]

    def setting(self, name: str) -> str | None:
        """Nothing if the server does not say. Some have CONFIG switched off."""
        with contextlib.suppress(Refusal, IndexError):
            return str(self.ask("CONFIG", "GET", name)[1].decode())
        return None

    def listed(self, *command: bytes | str) -> list[Any]:
        """Nothing if the server is too old for the command or has it switched off, or if its key has just gone."""
        answer = self.ask_all([command])[0]
        return answer if isinstance(answer, list) else []

    def definitions(self) -> Iterator[tuple[str, str]]:
        for library in map(pairs, self.listed("FUNCTION", "LIST", "WITHCODE")):
            yield f"library {library[b'library_name'].decode()}", definition(library[b"library_code"])
        for _, name, *rules in map(bytes.split, self.listed("ACL", "LIST")):
            # A chart may make a new password. Loading a user adds the flag, which is the default.
            kept = {b"#" if rule.startswith(b"#") else rule for rule in rules} - {b"sanitize-payload"}
            yield f"user {name.decode(errors='replace')}", definition(sorted(kept))

    def groups(self, stream: bytes) -> Iterator[Any]:
        """Its consumer groups, how far each has read, and what is not acknowledged. Consumers come and go."""
        for group in map(pairs, self.listed("XINFO", "GROUPS", stream)):
            yield (name := group[b"name"])
            yield name, group[b"last-delivered-id"]
            yield from ((name, "pending", one[0]) for one in self.listed("XPENDING", stream, name, "-", "+", ALL))

    def lasting(self, name: bytes, kind: bytes, members: list[Any], has_expiring_fields: bool) -> list[Any]:
        """What must stay of a key with these members."""
        if kind == b"string" and (value := members[0][0] or b"").startswith(b"HYLL"):
            # PFCOUNT keeps its last answer in these bytes.
            return [value[:8] + value[16:]]
        if kind == b"list":
            # Neighbours show the order, once equal members are numbered, and stay when it grows at either end.
            numbers: dict[bytes, Iterator[int]] = defaultdict(itertools.count)
            return [*members, *itertools.pairwise((one, next(numbers[one])) for (one,) in members)]
        if kind == b"hash" and has_expiring_fields and members:
            lives = self.ask("HTTL", name, "FIELDS", str(len(members)), *(field for field, _ in members))
            return [one for one, life in zip(members, lives, strict=True) if life == b"-1"]
        if kind == b"stream":
            # The ids up to this one are not given out again.
            deleted = pairs(self.listed("XINFO", "STREAM", name)).get(b"max-deleted-entry-id")
            return [deleted, *members, *self.groups(name)]
        if kind == b"vectorset":
            details = (self.answers([(command, name, *one) for one in members]) for command in ("VEMB", "VGETATTR"))
            return list(zip(members, *details, strict=True))
        return members

    def keys(self, has_expiring_fields: bool) -> Iterator[tuple[bytes, list[bytes]]]:
        cursor = b"0"
        # SCAN may give a key twice.
        seen: set[bytes] = set()
        while True:
            cursor, found = self.ask("SCAN", cursor, "COUNT", "1000")
            seen.update(names := list(set(found) - seen))
            kinds = self.answers([("TYPE", name) for name in names])
            lives = self.answers([("TTL", name) for name in names])
            kept = [(name, kind) for name, kind, life in zip(names, kinds, lives, strict=True) if life == b"-1"]
            asked = [(name, kind, *MEMBERS.get(kind, ("DUMP {}", 1))) for name, kind in kept]
            commands = [[name if word == "{}" else word for word in command.split()] for name, _, command, _ in asked]
            for (name, kind, _, size), answer in zip(asked, self.answers(commands), strict=True):
                words = answer if isinstance(answer, list) else [answer]
                members = [words[at : at + size] for at in range(0, len(words), size)]
                if members := self.lasting(name, kind, members, has_expiring_fields):
                    yield name, [kind + ascii(one).encode() for one in members]
            if cursor == b"0":
                return


def pairs(answer: list[Any]) -> dict[bytes, Any]:
    return dict(zip(answer[::2], answer[1::2], strict=True))


@contextlib.contextmanager
def connect(process: Process) -> Iterator[tuple[Connection, Any]]:
    """A connection, and its answer to PING. Not each port speaks RESP: a cluster's bus has one too."""
    errors: list[Exception] = []
    for address in sorted(process.addresses(), key=lambda one: one[1] if isinstance(one, tuple) else 0):
        with contextlib.ExitStack() as stack:
            try:
                socket = stack.enter_context(process.connect(address))
                server = Connection(stack.enter_context(socket.makefile("rwb")))
                greeting = server.ask_all([["PING"]])
            except (OSError, Unreadable) as error:
                errors.append(error)
                continue
            yield server, greeting
            return
    raise errors[0] if errors else Unreadable("it does not listen")


def logins(place: Place, process: Process) -> list[tuple[str, ...]]:
    """The arguments for AUTH that its own settings have."""
    configured = Configuration(place, process)
    paths = [word for argument in configured.arguments for word in argument.split() if word.endswith(".conf")]
    paths += [f"/{path}" for usual in USUAL_SETTINGS for path in glob.glob(usual, root_dir=f"/proc/{process.pid}/root")]
    texts = ["\0".join(configured.arguments), *map(configured.text, paths)]
    texts += map(configured.text, re.findall(r'(?m)(?:^|--)aclfile[\s\0]+"?([^\s\0"]+)', "\n".join(texts)))
    passwords = configured.values(r"(REDIS|VALKEY|KEYDB)\w*(PASSWORD|AUTH)") + PASSWORD.findall("\n".join(texts))
    named = itertools.product(configured.values(r"(REDIS|VALKEY|KEYDB)\w*USER(NAME)?"), passwords)
    # A chart may write only a hash into the ACL. That shows which of the pod's Secrets is the password.
    by_hash = {hashlib.sha256(one.encode()).hexdigest(): one for one in [*passwords, *configured.secrets_of_pod()]}
    hashed = [(user, by_hash[key]) for user, key in HASHED_ADMINISTRATOR.findall("\n".join(texts)) if key in by_hash]
    return [*((one,) for one in passwords), *named, *ADMINISTRATOR.findall("\n".join(texts)), *hashed]


def role(server: Connection) -> dict[str, str]:
    """Its part in replication, for an item's `about`."""
    said = server.ask("INFO", "replication")
    if b"role:master" in said:
        return {"primaryOf": "Redis"}
    return {"standbyOf": "Redis"} | ({"follows": "yes"} if b"master_link_status:up" in said else {})


def read_server(place: Place, process: Process, item: Json) -> None:
    with connect(process) as (server, greeting):
        if "NOAUTH" in str(greeting):
            if b"OK" not in server.ask_all([("AUTH", *login) for login in logins(place, process)]):
                is_of_pod = "/kubelet/pods/" in process.read("mountinfo")
                raise Unreadable(f"NOAUTH: {NO_LOGIN_OF_POD if is_of_pod else NO_LOGIN}")
        place.note_role(item, role(server))
        # A replica in a cluster would send the reader to its primary.
        server.ask_all([["READONLY"]])
        databases = re.findall(rb"db(\d+):(.*)", server.ask("INFO", "keyspace"))
        names = (server.setting(name) for name in ("dbfilename", "appenddirname", "appendfilename"))
        item["about"]["files"] = "/".join(filter(None, names)) or item["about"]["files"]
        # One that saves nothing is a cache.
        if (server.setting("save"), server.setting("appendonly")) != ("", "no"):
            item["parts"] = dict(server.definitions())
            for number, counts in databases:
                server.ask("SELECT", number)
                keys = server.keys(has_expiring_fields=bool(re.search(rb"(subexpiry|volatile_items)=[1-9]", counts)))
                add_keys(place, item, keys, "" if number == b"0" else f" of database {int(number)}")


def read(place: Place) -> None:
    for process in place.servers("redis-server", "valkey-server", "keydb-server"):
        ports = sorted(address[1] for address in process.addresses() if isinstance(address, tuple))
        name = "Redis{where}" + (f" on port {ports[0]}" if ports and 6379 not in ports else "")
        item = place.add_server(process, name, isPeripheral=True)
        item["about"]["files"] = "dump.rdb/appendonlydir/appendonly.aof"
        with place.reading(item, "keyspace"):
            read_server(place, process, item)
