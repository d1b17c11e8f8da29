"""The processes of a machine, and the ways to reach one that runs in a container."""

import contextlib
import ctypes
import functools
import glob
import os
import re
import socket
import stat
from collections.abc import Iterator

# A socket's path, or a host and a port.
Address = str | tuple[str, int]
CLONE_NEWNET = 0x40000000
TCP_LISTENS, UNIX_LISTENS = "0A", "00010000"


def inode(status: os.stat_result) -> str:
    """What a file is known by, under whichever path a container has it."""
    return f"{status.st_dev}:{status.st_ino}"


class Process:
    """A process of a machine, which may be in a container."""

    def __init__(self, pid: int) -> None:
        self.pid = pid
        name, _, rest = self.read("stat").partition("(")[2].rpartition(") ")
        state, parent = rest.split()[:2]
        self.program, self.parent = name if state != "Z" else "", int(parent)

    def read(self, path: str) -> str:
        with open(f"/proc/{self.pid}/{path}", errors="replace") as file:
            return file.read()

    def link(self, path: str) -> str:
        return os.readlink(f"/proc/{self.pid}/{path}")

    def status(self, path: str) -> os.stat_result:
        return os.stat(f"/proc/{self.pid}/{path}")

    def shares(self, space: str, other: int | str = "self") -> bool:
        """Whether it is in the same namespace of this kind as another process, or as the reader."""
        with contextlib.suppress(OSError):
            return self.link(f"ns/{space}") == os.readlink(f"/proc/{other}/ns/{space}")
        return False

    @functools.cached_property
    def descriptors(self) -> dict[str, str]:
        """What it has open, by a path such as `fd/3`."""
        found = {}
        for path in glob.glob("fd/*", root_dir=f"/proc/{self.pid}"):
            with contextlib.suppress(OSError):
                found[path] = self.link(path)
        return found

    def written_descriptors(self) -> Iterator[str]:
        for path, target in self.descriptors.items():
            with contextlib.suppress(OSError):
                if target.startswith("/") and os.lstat(f"/proc/{self.pid}/{path}").st_mode & stat.S_IWUSR:
                    yield path

    def written_files(self) -> Iterator[str]:
        """The inodes of the files that it has open for writing."""
        for path in self.written_descriptors():
            with contextlib.suppress(OSError):
                yield inode(self.status(path))

    def mapped_files(self) -> Iterator[int]:
        """The inode numbers of the files that it can write through a mapping, which outlives its descriptor."""
        with contextlib.suppress(OSError):
            yield from map(int, re.findall(r" rw.s \S+ \S+ (\d+)", self.read("maps")))

    def addresses(self) -> list[Address]:
        """Where it listens. An address that stands for all is given as the loopback's."""
        own = {target[8:-1] for target in self.descriptors.values() if target.startswith("socket:")}
        found: list[Address] = []
        for words in map(str.split, self.read("net/unix").splitlines()):
            if len(words) == 8 and words[3] == UNIX_LISTENS and words[6] in own and words[7].startswith("/"):
                found.append(words[7])
        for table, family in (("net/tcp", socket.AF_INET), ("net/tcp6", socket.AF_INET6)):
            with contextlib.suppress(FileNotFoundError):
                for words in map(str.split, self.read(table).splitlines()):
                    if words[3] == TCP_LISTENS and words[9] in own:
                        digits, port = words[1].split(":")
                        raw = b"".join(bytes.fromhex(digits[at : at + 8])[::-1] for at in range(0, len(digits), 8))
                        found.append((socket.inet_ntop(family, raw) if any(raw) else "127.0.0.1", int(port, 16)))
        return found

    def connect(self, address: Address, timeout: float = 15) -> socket.socket:
        """A connection to one of its addresses, from within its own network."""

        def enter_and_connect() -> socket.socket:
            if isinstance(address, str):
                connection = socket.socket(socket.AF_UNIX)
                connection.settimeout(timeout)
                connection.connect(f"/proc/{self.pid}/root{address}")
                return connection
            if not self.shares("net"):
                with open(f"/proc/{self.pid}/ns/net") as network:
                    if ctypes.CDLL(None).setns(network.fileno(), CLONE_NEWNET):
                        raise OSError("its network cannot be entered")
            return socket.create_connection(address, timeout)

        # Only this thread moves into the other network. The operator's side never needs the pool, and loads faster.
        from concurrent.futures import ThreadPoolExecutor

        with ThreadPoolExecutor(1) as thread:
            return thread.submit(enter_and_connect).result()

    def beside(self, *command: str, user: int = 0, group: int = 0) -> list[str]:
        """A command that sees this process's files and network, whichever program has made its container."""
        spaces = ["--mount", "--net", "--pid", "--root"]
        return ["nsenter", f"--target={self.pid}", *spaces, f"--setuid={user}", f"--setgid={group}", *command]


def running() -> dict[int, Process]:
    found = {}
    for pid in map(int, filter(str.isdigit, os.listdir("/proc"))):
        with contextlib.suppress(OSError):
            found[pid] = Process(pid)
    return found
