"""The files of Debian's packages. They are too many to be items, and dpkg knows what is in them."""

import contextlib
import fnmatch
import functools
import glob
import hashlib
import json
import os
import re
import stat
import zlib
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator
from typing import NamedTuple

import files
from place import Json, Place
from rows import packed, unpacked

DPKG = "/var/lib/dpkg"
# Debian 12's packages name /bin and /lib, which are links into /usr.
MOVED = r"(?=/(s?bin|lib\w*)/)"
USUAL = {"owner": "root:root", "mode": "0644"}


class Package(NamedTuple):
    name: str
    # When its files were unpacked.
    installed: float


def text_of(path: str) -> str:
    with contextlib.suppress(OSError), open(path, errors="surrogateescape") as file:
        return file.read()
    return ""


def paths_in(listing: str) -> list[str]:
    return re.sub(f"\n{MOVED}", "\n/usr", "\n" + text_of(listing)).splitlines()[1:]


@functools.cache
def packaged() -> dict[str, Package]:
    """The files and folders that packages have brought."""
    found: dict[str, Package] = {}
    for listing in glob.glob(f"{DPKG}/info/*.list"):
        package = Package(os.path.basename(listing).removesuffix(".list"), os.stat(listing).st_mtime)
        found |= dict.fromkeys(paths_in(listing), package)
    return found


@functools.cache
def defaults() -> dict[str, str]:
    """The MD5 of each configuration file of a package, as it was shipped."""
    return dict(re.findall(r"\n (/\S+) ([0-9a-f]{32})\b", text_of(f"{DPKG}/status")))


def versions() -> dict[str, str]:
    """The version of each installed package."""
    entry = r"(?m)^Package: (\S+)\n(?:.+\n)*?Status: .* installed\n(?:.+\n)*?Version: (\S+)"
    return dict(re.findall(entry, text_of(f"{DPKG}/status")))


def load(unless: object) -> object:
    """Reads dpkg's lists ahead of a request, unless they are as when this has returned that value."""
    state = None
    with contextlib.suppress(OSError):
        lists = [one for one in os.scandir(f"{DPKG}/info") if one.name.endswith(".list")]
        state = [os.stat(f"{DPKG}/status").st_ctime_ns, *((one.name, one.stat().st_ctime_ns) for one in lists)]
    if state is None or state != unless:
        for known in (packaged, defaults):
            known.cache_clear()
            with contextlib.suppress(OSError):
                known()
    return state


@functools.cache
def digests(package: str) -> dict[str, str]:
    """The MD5 of a package's other files, without those that dpkg was told to put elsewhere or to leave out."""
    listed = re.findall(r"(?m)^(\w{32})  (.*)", text_of(f"{DPKG}/info/{package}.md5sums"))
    found = {re.sub(f"^{MOVED}", "/usr", f"/{path}"): digest for digest, path in listed}
    settings = "\n".join(map(text_of, glob.glob("/etc/dpkg/dpkg.cfg.d/*")))
    absent = set(paths_in(f"{DPKG}/diversions"))
    for pattern in re.findall(r"(?m)^path-exclude[= ](\S+)", settings):
        absent.update(fnmatch.filter(found, pattern))
    return {path: digest for path, digest in found.items() if path not in absent}


def md5(path: str) -> str:
    with open(path, "rb") as file:
        return hashlib.file_digest(file, "md5").hexdigest()


def checksum(path: str) -> int:
    return zlib.crc32(os.fsencode(path))


def with_parents(path: str) -> Iterator[str]:
    while path:
        yield path
        path = path.rpartition("/")[0]


class PackageFiles:
    """What a walk through a machine has seen of them."""

    def __init__(self, place: Place) -> None:
        self.place = place
        self.statuses: dict[str, os.stat_result] = {}
        # These are items, like any file of the user's.
        self.edited: set[str] = set()
        self.folders: set[str] = set()
        self.seen: set[str] = set()

    def note_folder(self, folder: str, paths: Iterable[str]) -> None:
        self.folders.add(folder.rstrip("/"))
        self.seen.update(paths)

    def missing(self) -> set[str]:
        """The files and folders that the walk should have met."""
        return {path for path in packaged().keys() - self.seen if path.rpartition("/")[0] in self.folders}

    def summary(self) -> dict[str, str]:
        """What a later survey needs to know of the first, beyond what dpkg knows."""
        unusual = defaultdict(list)
        for path, status in self.statuses.items():
            if stat.S_ISREG(status.st_mode) and (status.st_mode & 0o7777 != 0o644 or status.st_uid or status.st_gid):
                unusual[status.st_mode, status.st_uid, status.st_gid].append(path)
        owners = {packed(map(checksum, paths)): files.ownership(self.statuses[paths[0]]) for paths in unusual.values()}
        return {
            "packages": " ".join(sorted(package.name for package in set(packaged().values()))),
            "not as shipped": packed(map(checksum, self.edited | self.missing())),
            "owners": json.dumps(owners),
            "touched": str(max((status.st_ctime_ns for status in self.statuses.values()), default=0)),
        }

    def changes(self, first: dict[str, str], is_cache: Callable[[str], bool]) -> Iterator[Json]:
        """A PackageFile for each that was as shipped in the first survey, and no longer is. An upgrade is no change."""
        packages, left_out = set(first["packages"].split()), unpacked(first["not as shipped"])
        owners = {one: facts for paths, facts in json.loads(first["owners"]).items() for one in unpacked(paths)}
        lost = tuple(f"{path}/" for path in self.missing() if checksum(path) not in left_out)
        gone = [path for path in packaged() if f"{path}/".startswith(lost)] if lost else []
        for path in sorted([*gone, *self.touched(int(first["touched"]))]):
            package = packaged()[path].name
            if package not in packages or any(checksum(one) in left_out or is_cache(one) for one in with_parents(path)):
                continue
            if digest := defaults().get(path) or digests(package).get(path):
                was, now = owners.get(checksum(path), USUAL) | {"type": "file", "content": digest}, self.facts(path)
                if now is None or not now.items() <= was.items():
                    yield {"path": files.shown(path), "was": was, "now": now}

    def touched(self, since: int) -> Iterator[str]:
        """Those that something other than dpkg may have changed. It keeps a configuration file as it finds it."""
        for path, status in self.statuses.items():
            if status.st_ctime_ns > since and path in packaged():
                if path in self.edited or status.st_ctime > packaged()[path].installed + 1:
                    yield path

    def facts(self, path: str) -> dict[str, str] | None:
        with contextlib.suppress(FileNotFoundError, NotADirectoryError):
            status = os.lstat(path)
            if not stat.S_ISREG(status.st_mode):
                return {"type": "link" if stat.S_ISLNK(status.st_mode) else "special file"}
            return files.ownership(status) | (
                {"content": md5(path)} if self.place.take("bytes", status.st_size) else {}
            )
        return None
