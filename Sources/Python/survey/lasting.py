"""Reads the lasting files of a machine outside its data folders: configuration, and data that nobody has named."""

import contextlib
import functools
import glob
import hashlib
import os
import re
import stat
from collections.abc import Iterator

from folders import PASSING, Entry, Folder
from place import Json, Place
from rows import checksums

# Each folder in one of these belongs to another program or person, and so is reported by itself.
SHARED = re.compile(r"(/(etc|home|media|mnt|opt|srv|usr(/local|/share)?|var(/lib|/local|/opt|/spool|/www)?))?")
LEFT_OUT = re.compile(
    "|".join(
        [
            # Programs, logs, caches, and what lasts only until the next boot.
            r"^/(bin|boot|dev|lib\w*|proc|run|sbin|snap|swapfile|sys|tmp|usr/(?!(local|share)(/|$)).*)$",
            r"^/(usr/share/(doc|info|man|mime)|var/(cache|crash|lock|log|run|tmp))$",
            r"/(node_modules|\.ansible|\.gnupg/random_seed|\.lesshst|\.npm|\.viminfo|\.\w+_history|known_hosts(\.old)?)$",
            # Copies, which their jobs rotate.
            r"(?i:[/_.-]backups?)$",
            # What the system keeps for itself.
            r"^/etc/(\.updated|adjtime|alternatives|ld\.so\.cache|mtab|rc.\.d|resolv\.conf|ssl/certs|\w+-)$",
            r"^/var/lib/(NetworkManager|PackageKit|apt|chrony|cloud|command-not-found|dbus|dhcp\w*|dpkg|fail2ban)$",
            r"^/var/lib/(lastlog|logrotate|man-db|ntp\w*|pam|php/sessions|sudo|systemd|ucf|wtmpdb)$",
            r"^/var/spool/(anacron|exim4|postfix|rsyslog)$",
            # Images and containers. Their volumes are data folders.
            r"^/var/lib/(cni|containerd|containers|docker|kubelet|longhorn|rancher/k3s/(agent|data))$",
            r"/\.local/share/(containers|docker)$",
            # Other readers have these.
            r"^/(etc/(cron\.d|crontab|systemd/system/[^/]+\.wants)|var/spool/cron)$",
        ]
    )
)
# A new machine makes these for itself.
IDENTITY = re.compile(r"/etc/(machine-id|ssh/ssh_host_|ssl/private/ssl-cert-snakeoil|docker/key\.json|rancher/node/)")
# Each line is an account. New ones do not count, and a rebuilt machine may number them differently.
ACCOUNTS = re.compile(r"/etc/(passwd|group|g?shadow|sub[ug]id)")
# Their files are in memory, or belong to a container or to another machine.
FOREIGN = re.compile(r"tmpfs|ramfs|overlay|nsfs|squashfs|autofs|nfs\d?|cifs|smb3|ceph|9p|virtiofs|fuse\..*")


@functools.cache
def packaged() -> set[str]:
    """The files and folders that packages have brought."""
    found: set[str] = set()
    for listing in glob.glob("/var/lib/dpkg/info/*.list"):
        with open(listing, errors="surrogateescape") as file:
            found.update(file.read().splitlines())
    return found


@functools.cache
def defaults() -> dict[str, str]:
    """The MD5 of each configuration file of a package, as it was shipped."""
    with contextlib.suppress(OSError), open("/var/lib/dpkg/status", errors="replace") as file:
        return dict(re.findall(r"\n (/\S+) ([0-9a-f]{32})\b", file.read()))
    return {}


@functools.cache
def foreign_mounts() -> set[str]:
    with open("/proc/self/mounts") as file:
        return {words[1] for words in map(str.split, file) if FOREIGN.fullmatch(words[2])}


@functools.cache
def read_elsewhere(place: Place) -> set[str]:
    """The folders that are reported by themselves, and those that are not this machine's own."""
    first = place.survey["items"] if place.is_first else place.earlier.values()
    known = (one.get("about", {}) for one in first if one["kind"] != "database")
    reported = {about["path"] for about in known if about.get("machine") == place.name}
    return reported | foreign_mounts() | set(place.request["installed"])


class LastingFolder(Folder):
    """A folder without the files of packages, programs, and what is read as another folder."""

    def __init__(self, place: Place, root: str) -> None:
        super().__init__(place, "folder", root, root, place.name, is_extra=True)
        self.elsewhere = read_elsewhere(place)

    def read(self) -> None:
        super().read()
        # A package may have started its service once, before the plays masked it.
        units = glob.glob(f"/etc/systemd/system/{glob.escape(os.path.basename(self.root))}[-.]*service")
        if "about" in self.item and any(os.path.realpath(unit) == os.devnull for unit in units):
            self.item["about"]["masked"] = "yes"

    def leaves_out(self, path: str, is_folder: bool) -> bool:
        if not is_folder and path in packaged() and path not in defaults():
            return True
        return is_left_out(path, self.elsewhere) or (is_folder and bool(SHARED.fullmatch(self.root)))

    def counts(self, entry: Entry) -> bool:
        if entry.path in defaults() and stat.S_ISREG(entry.status.st_mode):
            return self.is_edited(entry.path)
        if entry.kind == "file" and self.has_content and stat.S_ISREG(entry.status.st_mode):
            with contextlib.suppress(OSError), open(entry.path, "rb") as file:
                return file.read(4) != b"\x7fELF"
        if entry.kind == "folder" and entry.whole is None and self.place.is_first and has_only_caches(entry.path):
            return False
        return entry.whole is not None or entry.path not in packaged()

    def is_edited(self, path: str) -> bool:
        if not self.place.is_first:
            return bool(self.earlier("file", path))
        with open(path, "rb") as file:
            return hashlib.file_digest(file, "md5").hexdigest() != defaults()[path]

    def describe(self, entry: Entry) -> Json:
        keys = super().describe(entry)
        if ACCOUNTS.fullmatch(entry.path):
            with open(entry.path, "rb") as file:
                names = [line.partition(b":")[0] for line in file]
            keys = {"facts": {"mode": keys["facts"]["mode"]}} | checksums(self.place, len(names), names)
        if entry.path in defaults():
            keys["about"] = {"edited": "yes"}
        if IDENTITY.match(entry.path):
            keys["about"] = {"identity": "yes"}
        return keys


def has_only_caches(folder: str) -> bool:
    with contextlib.suppress(OSError):
        return bool(names := os.listdir(folder)) and all(map(PASSING.search, names))
    return False


def is_left_out(path: str, elsewhere: set[str]) -> bool:
    return path in elsewhere or bool(LEFT_OUT.search(path))


def roots(folder: str, elsewhere: set[str]) -> Iterator[str]:
    if folder:
        yield folder
    if SHARED.fullmatch(folder):
        for one in sorted(os.scandir(folder or "/"), key=lambda one: one.name):
            path = one.path
            if one.is_dir(follow_symlinks=False) and not is_left_out(path, elsewhere) and not PASSING.search(one.name):
                yield from roots(path, elsewhere)


def read(place: Place) -> None:
    # These files have room of their own, and so take none from the data folders.
    place.room["files"] = place.most_files
    if not place.is_first:
        for one in place.earlier.values():
            if one["kind"] == "folder" and one["isExtra"] and one["about"].get("machine") == place.name:
                LastingFolder(place, one["about"]["path"]).read()
        return
    folders = [LastingFolder(place, root) for root in roots("", read_elsewhere(place))]
    # The small ones come first, so that the room ends in as few as possible.
    for folder in sorted(folders, key=lambda one: len(one.entries[0])):
        if folder.entries[0] or folder.root not in packaged():
            folder.read()
