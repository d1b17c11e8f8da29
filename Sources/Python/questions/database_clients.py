"""Asks each database server who uses which database, many times a second, while the clients ask their questions.

An app may open a connection for each request. A server logs none of them by default, and its settings must not change.
"""

import contextlib
import glob
import itertools
import json
import os
import re
import subprocess
import time
from collections import defaultdict
from collections.abc import Iterator
from typing import NamedTuple

import mariadb
import postgres
from asking import Asking, Json
from daemons import Service
from place import Place
from processes import Process

# A watcher adds a line to its file for each new client, and ends when the file is deleted.
FILES = "/dev/shm/drill-clients-"
PAUSE, MOST_SECONDS = 0.0005, 300
# PostgreSQL writes the user, the database and the client into the title of each session's process.
SESSION = re.compile(r"postgres: (?:\S+: )?(?!walsender )(\S+) (\S+) (?:\[local\]|(\S+)\(\d+\))")
NAMES = "SELECT json_object_agg(datname, oid) FROM pg_database"
LOCAL_ADDRESS = re.compile(r"([\d.]+)\n\s+/32 host LOCAL")


class Client(NamedTuple):
    # Empty for a lease, whose user is always new.
    user: str
    address: str
    database: str
    # What the database is known by under any name; empty if the server has nothing of the kind.
    identity: str = ""


def of_postgres(process: Process, found: Json, ids: dict[str, str]) -> Iterator[list[Client]]:
    """A session has its title before it logs in, and so for several times as long as pg_stat_activity lists it."""
    lasting = {role["name"] for role in found["roles"]}
    known: set[str] = set()
    while True:
        clients = []
        children = set(process.read(f"task/{process.pid}/children").split())
        known &= children
        for child in children - known:
            with contextlib.suppress(OSError), open(f"/proc/{child}/cmdline", errors="replace") as title:
                if session := SESSION.match(title.read()):
                    known.add(child)
                    user, database, address = session.groups("")
                    identity = f"{found['cluster']}/{ids[database]}" if database in ids else ""
                    clients.append(Client(user * (user in lasting), address, database, identity))
        yield clients


def of_mariadb(server: mariadb.Server) -> Iterator[list[Client]]:
    command, pipe = [*server.command, "--unbuffered"], subprocess.PIPE
    client = subprocess.Popen(command, stdin=pipe, stdout=pipe, env=os.environ | server.variables, errors="replace")
    assert client.stdin and client.stdout
    while True:
        print("SHOW PROCESSLIST; SELECT '';", file=client.stdin, flush=True)
        rows = [line.split("\t") for line in itertools.takewhile(str.strip, client.stdout)]
        # Vault begins the name of each lease's user in this way.
        yield [
            Client(user * (not user.startswith("v-")), re.sub(r":\d+$", "", host), database)
            for _, user, host, database, *_ in rows
            if database != "NULL"
        ]


def watch(samples: Iterator[list[Client]], path: str) -> None:
    """Returns once a process of its own has taken the first sample."""
    file = open(path, "w", buffering=1)
    ready, tell = os.pipe()
    if os.fork():
        file.close()
        os.close(tell)
        if os.read(ready, 1) != b"y":
            raise ConnectionError(0, "the server does not list its clients")
        return
    try:
        os.setsid()
        for stream in range(3):
            os.dup2(os.open(os.devnull, os.O_RDWR), stream)
        deadline, seen = time.monotonic() + MOST_SECONDS, set[Client]()
        for number, clients in enumerate(samples):
            for client in set(clients) - seen:
                print(json.dumps(client), file=file)
            seen.update(clients)
            if number == 0:
                os.write(tell, b"y")
            if not os.fstat(file.fileno()).st_nlink or time.monotonic() > deadline:
                break
            time.sleep(PAUSE)
    finally:
        os._exit(0)


def begin(asking: Asking) -> None:
    """Starts a watcher for each server. This forks, so it comes before any thread."""
    end()
    place = Place({"place": asking.place, "seconds": 60})
    for process in place.servers("postgres", "postmaster"):
        with asking.trying("database"):
            server = postgres.Server(place, process, *process.read("cwd/postmaster.pid").split("\n")[3:5])
            found = server.log_in()
            ids = json.loads(server.text(found["entrance"], NAMES))
            watch(of_postgres(process, found, ids), f"{FILES}{process.pid}")
    for process in place.servers("mariadbd", "mysqld"):
        with asking.trying("database"):
            watch(of_mariadb(mariadb.Server(place, process)), f"{FILES}{process.pid}")


def is_watching() -> bool:
    return bool(glob.glob(f"{FILES}*"))


def end() -> list[Client]:
    """Ends the watchers, and returns what they have seen."""
    seen = []
    for path in glob.glob(f"{FILES}*"):
        with open(path) as file:
            seen += [Client(*json.loads(line)) for line in file if line.endswith("\n")]
        os.remove(path)
    return seen


def addresses(services: list[Service]) -> Iterator[tuple[str, str]]:
    """The addresses of the pods and containers that have a network of their own, each with its name."""
    for service in services:
        for process in service.processes[:1] * (service.kind != "unit"):
            with contextlib.suppress(OSError):
                own = [] if process.shares("net") else LOCAL_ADDRESS.findall(process.read("net/fib_trie"))
                yield from ((address, service.name) for address in own if not address.startswith("127."))


def used(asking: Asking) -> dict[str, dict[str, str]]:
    """The databases of each workload, with their ids. On a machine, a client is known by its user and its machine."""
    workloads = {address: name for view in asking.views.values() for address, name in view.get("addresses", [])}
    workloads |= dict(asking.views[asking.place].get("addresses", []))
    machines = {address: name for name, address in asking.addresses.items()}
    machines |= dict.fromkeys(("", "localhost", "127.0.0.1", "::1"), asking.place)
    found: dict[str, dict[str, str]] = defaultdict(dict)
    for user, address, database, identity in end():
        # The questions try each database as a stranger.
        if address and address == asking.request["operatorAddress"]:
            continue
        machine = machines.get(address, asking.request["names"].get(address))
        others = [f"user {user}"] * bool(user) + [f"the clients on {machine}"] * bool(machine)
        for client in [workloads[address]] if address in workloads else others:
            found[client][database] = identity
    return found
