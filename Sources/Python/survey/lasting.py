"""Reads the lasting files of a machine outside its data folders: configuration, and data that nobody has named."""

import contextlib
import functools
import glob
import hashlib
import os
import re
import stat
from collections.abc import Iterator

import files
from folders import OF_CONTAINERS, PASSING, Entry, Folder
from place import Json, Place
from rows import checksums

# Each folder in one of these belongs to another program or person, and so is reported by itself.
SHARED = re.compile(r"(/(etc|home|media|mnt|opt|srv|usr(/local|/share)?|var(/lib|/local|/opt|/spool|/www)?))?")
# These last only until the next boot, or other readers have them.
LEFT_OUT = re.compile(r"/(dev|proc|run|sys|etc/(cron\.d|crontab|systemd/system/[^/]+\.wants)|var/spool/cron)$")
# What the system makes again for itself. Like a cache, it may be lost with a warning.
OF_THE_SYSTEM = re.compile(
    r"/(swapfile|boot/initrd.*|usr/share/(doc|info|man|mime)|var/(crash|spool/(anacron|rsyslog)))$"
    r"|.*/(node_modules|\.ansible|\.gnupg/random_seed|\.lesshst|\.npm|\.viminfo|\.\w+_history|known_hosts(\.old)?)$"
    r"|/etc/(\.updated|adjtime|alternatives|mtab|rc.\.d|resolv\.conf|ssl/certs|\w+-)$"
    r"|/var/lib/(NetworkManager|PackageKit|apt|chrony|cloud|command-not-found|dbus|dhcp\w*|dpkg|fail2ban|lastlog)$"
    r"|/var/lib/(logrotate|man-db|ntp\w*|pam|php/sessions|sudo|systemd|ucf|wtmpdb)$"
    r"|/var/lib/(containerd|containers|docker|rancher/k3s/(agent|data))$|.*/\.local/share/containers$"
)
# A folder of copies. Settings and programs are none, whatever their name.
BACKUPS = re.compile(r"(?!/(etc|usr)/).*[/_.-]backups?$", re.IGNORECASE)
# A new machine makes these for itself.
IDENTITY = re.compile(r"/etc/(machine-id|ssh/ssh_host_|ssl/private/ssl-cert-snakeoil|docker/key\.json|rancher/node/)")
# Each line is an account. New ones do not count, and a rebuilt machine may number them differently.
ACCOUNTS = re.compile(r"/etc/(passwd|group|g?shadow|sub[ug]id)")
# Their files are in memory, or belong to a container or to another machine.
FOREIGN = re.compile(r"tmpfs|ramfs|overlay|nsfs|squashfs|autofs|nfs\d?|cifs|smb3|ceph|9p|virtiofs|fuse\..*")


@functools.cache
def packaged() -> dict[str, float]:
    """The files and folders that packages have brought, each with the time at which that was."""
    found: dict[str, float] = {}
    for listing in glob.glob("/var/lib/dpkg/info/*.list"):
        with open(listing, errors="surrogateescape") as file:
            # Debian 12's packages name /bin and /lib, which are links into /usr.
            paths = re.sub(r"\n(?=/(s?bin|lib\w*)/)", "\n/usr", file.read()).splitlines()
        found |= dict.fromkeys(paths, os.stat(listing).st_mtime)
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
    items = [*place.survey["items"], *place.earlier.values()]
    known = (
        one.get("about", {})
        for one in items
        if one["kind"] == "volume" or (one["kind"] == "folder" and not one.get("isExtra"))
    )
    reported = {about["path"] for about in known if about.get("machine") == place.name}
    return reported | foreign_mounts() | set(place.request["installed"])


class LastingFolder(Folder):
    """A folder without the unchanged files of packages, and without what is read as another folder."""

    def __init__(self, place: Place, root: str) -> None:
        super().__init__(place, "folder", root, root, place.name, is_extra=True)
        self.elsewhere = read_elsewhere(place)
        # The times at which the files of packages were last touched.
        self.shipped: list[int] = []

    def leaves_out(self, path: str, is_folder: bool) -> bool:
        if not is_folder and path in packaged() and path not in defaults():
            return self.is_as_shipped(path)
        if is_folder and (SHARED.fullmatch(self.root.rstrip("/")) or is_compiled_from_package(path)):
            return True
        return is_left_out(path, self.elsewhere)

    def is_as_shipped(self, path: str) -> bool:
        """dpkg gives a file the time at which it was packed, so a later time shows an edit."""
        if self.has_content:
            status = os.lstat(path)
            self.shipped.append(status.st_ctime_ns)
            if status.st_mtime > packaged()[path] + 1:
                return False
        return not self.earlier("file", path)

    def looks_like(self, path: str, is_folder: bool) -> str | None:
        if PASSING.search(os.path.basename(path)) or OF_THE_SYSTEM.match(path):
            return "cache"
        if not is_folder or SHARED.fullmatch(path.rstrip("/")):
            return None
        if BACKUPS.match(path):
            return "backup"
        if not self.place.is_first:
            return "cache" if "named" in self.earlier("folder", path).get("about", {}) else None
        return "cache" if has_only_caches(path) else None

    def counts(self, entry: Entry) -> bool:
        if entry.path in defaults() and stat.S_ISREG(entry.status.st_mode):
            return self.is_edited(entry.path)
        return entry.kind == "file" or bool(entry.looks_like) or entry.whole is not None or entry.path not in packaged()

    def is_edited(self, path: str) -> bool:
        if self.earlier("file", path) or not self.has_content:
            return bool(self.earlier("file", path))
        with open(path, "rb") as file:
            return hashlib.file_digest(file, "md5").hexdigest() != defaults()[path]

    def describe(self, entry: Entry) -> Json:
        # A machine may have gigabytes of programs.
        if stat.S_ISREG(entry.status.st_mode) and is_program(entry.path):
            keys: Json = {"facts": files.ownership(entry.status) | {"type": "file", "size": str(entry.status.st_size)}}
        else:
            keys = super().describe(entry)
        if ACCOUNTS.fullmatch(entry.path):
            with open(entry.path, "rb") as file:
                names = [line.partition(b":")[0] for line in file]
            keys = {"facts": {"mode": keys["facts"]["mode"]}} | checksums(self.place, len(names), names)
        if entry.path in packaged():
            keys["about"] = {"edited": "yes"}
        if IDENTITY.match(entry.path):
            keys["about"] = {"identity": "yes"}
        return keys


def has_only_caches(folder: str) -> bool:
    with contextlib.suppress(OSError):
        return bool(names := os.listdir(folder)) and all(map(PASSING.search, names))
    return False


def is_program(path: str) -> bool:
    with open(path, "rb") as file:
        return file.read(4) == b"\x7fELF"


def is_compiled_from_package(folder: str) -> bool:
    return folder.endswith("/__pycache__") and os.path.dirname(folder) in packaged()


def is_left_out(path: str, elsewhere: set[str]) -> bool:
    return path in elsewhere or bool(LEFT_OUT.match(path) or OF_CONTAINERS.match(path))


def roots(folder: str, elsewhere: set[str]) -> Iterator[str]:
    yield folder
    if SHARED.fullmatch(folder.rstrip("/")):
        for one in sorted(os.scandir(folder), key=lambda one: one.name):
            if one.is_dir(follow_symlinks=False) and not is_left_out(one.path, elsewhere):
                yield from roots(one.path, elsewhere)


def read(place: Place) -> None:
    # These files have room of their own, and so take none from the data folders.
    place.room["files"] = place.most_files
    folders = [LastingFolder(place, root) for root in roots("/", read_elsewhere(place))]
    # The small ones come first, so that the room ends in as few as possible.
    for folder in sorted(folders, key=lambda one: len(one.entries[0])):
        if folder.entries[0] or folder.root not in packaged() or folder.earlier("folder", folder.root):
            folder.read()
    if folders[0].has_content:
        # These two show changes that no item has, and that a boot may bring to light.
        shipped = [time for folder in folders for time in folder.shipped]
        opened = {name for process in place.processes.values() for name in process.descriptors.values()}
        deleted = [name for name in opened if re.match(r"/(?!memfd:|(dev|run|tmp|var/tmp)/).* \(deleted\)$", name)]
        folders[0].item["about"] |= {
            "shipped": f"{len(shipped)} {max(shipped, default=0)}",
            "deleted": str(len(deleted)),
        }
