"""Reads the lasting files of a machine outside its data folders: configuration, and data that nobody has named."""

import contextlib
import os
import re
import stat
from collections.abc import Iterator

import accounts
import copies
import files
import layers
import layouts
from folders import Entry, Folder, is_passing
from packages import PackageFiles, defaults, md5, packaged, versions
from place import Json, Place
from system_folders import OF_THE_KERNEL, SHARED

# Other readers have these.
LEFT_OUT = re.compile(r"/(etc/(cron\.d|crontab|systemd/system/[^/]+\.wants)|var/spool/cron)$")
# In these folders, the system makes only links and a few indexes. Any other file is a package's or the user's.
INDEXED = re.compile(r"/(etc/(alternatives|rc.\.d|ssl/certs)|usr/share/(doc|info|man|mime))$")
INDEXES = re.compile(r"/etc/ssl/certs/(ca-certificates\.crt|java/cacerts)$|/usr/share/(info/dir|mime/(?!packages/))")
# A folder of copies. Settings and programs are none, whatever their name.
BACKUPS = re.compile(r"(?!/(etc|usr)/).*[/_.-]backups?$", re.IGNORECASE)
# Their files are in memory, or belong to a container or to another machine.
FOREIGN = re.compile(r"tmpfs|ramfs|overlay|nsfs|squashfs|autofs|nfs\d?|cifs|smb3|ceph|9p|virtiofs|fuse\..*")


def foreign_mounts() -> set[str]:
    """A folder that is mounted over itself, as to make it read-only, is still the machine's own."""
    with open("/proc/self/mountinfo") as file:
        mounts = [(words[3], words[4], words[words.index("-") + 1]) for words in map(str.split, file)]
    return {point for source, point, kind in mounts if FOREIGN.fullmatch(kind) and (source != point or point == "/")}


def read_elsewhere(place: Place) -> set[str]:
    """The folders that are reported by themselves, and those that are not this machine's own."""
    items = [*place.survey["items"], *place.earlier.values()]
    known = (
        one.get("about", {})
        for one in items
        if one["kind"] == "volume" or (one["kind"] == "folder" and not one.get("isPeripheral"))
    )
    reported = {about["path"] for about in known if about.get("machine") == place.name}
    return reported | foreign_mounts() | set(place.request["installed"])


class LastingFolder(Folder):
    """A folder without the unchanged files of packages, and without what is read as another folder."""

    def __init__(self, place: Place, root: str, shipped: PackageFiles, elsewhere: set[str]) -> None:
        super().__init__(place, "folder", root, root, place.name, is_peripheral=True)
        self.shipped, self.elsewhere = shipped, elsewhere
        # The folders that have something to report.
        self.reported: set[str] = set()

    def listing(self, folder: str) -> list[os.DirEntry[str]]:
        found = super().listing(folder)
        self.shipped.note_folder(folder, (one.path for one in found))
        return found

    def data_in(self, cache: str) -> Iterator[Entry]:
        if not INDEXED.match(cache):
            return
        for path in sorted(f"{folder}/{name}" for folder, _, names in os.walk(cache) for name in names):
            if path not in packaged() and not INDEXES.match(path) and not is_cache(path):
                with contextlib.suppress(FileNotFoundError):
                    if stat.S_ISREG((status := os.lstat(path)).st_mode):
                        yield Entry("file", path, status)

    def leaves_out(self, path: str, is_folder: bool) -> bool:
        if not is_folder and path in packaged() and path not in defaults():
            return self.is_as_shipped(path)
        if is_folder and (self.root in SHARED or is_compiled_from_package(path)):
            return True
        return is_left_out(path, self.elsewhere)

    def is_as_shipped(self, path: str) -> bool:
        """dpkg gives a file the time at which it was packed, so a later time shows an edit."""
        if self.has_content:
            status = os.lstat(path)
            self.shipped.statuses[path] = status
            if status.st_mtime > packaged()[path].installed + 1:
                self.shipped.edited.add(path)
                return False
        return not self.earlier("file", path)

    def looks_like(self, path: str, is_folder: bool) -> str | None:
        if is_cache(path):
            return "cache"
        if not is_folder or path in SHARED:
            return None
        if BACKUPS.match(path):
            return "backup"
        if not self.place.is_first:
            return "cache" if "named" in self.earlier("folder", path).get("about", {}) else None
        return "cache" if has_only_caches(path) else None

    def counts(self, entry: Entry) -> bool:
        if is_own := self.is_own(entry):
            self.reported.add(os.path.dirname(entry.path) if entry.kind == "file" else entry.path)
        return is_own

    def is_own(self, entry: Entry) -> bool:
        if entry.path in defaults() and entry.kind == "file":
            self.shipped.statuses[entry.path] = entry.status
            if is_edited := not stat.S_ISREG(entry.status.st_mode) or self.is_edited(entry.path):
                self.shipped.edited.add(entry.path)
            return is_edited
        if entry.kind == "file" or entry.looks_like or entry.whole is not None:
            return True
        return entry.path not in packaged() and entry.path not in layouts.OPTIONAL

    def is_edited(self, path: str) -> bool:
        if self.earlier("file", path) or not self.has_content:
            return bool(self.earlier("file", path))
        return md5(path) != defaults()[path]

    def describe(self, entry: Entry) -> Json:
        # A machine may have gigabytes of programs.
        if stat.S_ISREG(entry.status.st_mode) and is_program(entry.path):
            keys: Json = {"facts": files.ownership(entry.status) | {"type": "file", "size": str(entry.status.st_size)}}
        else:
            keys = super().describe(entry)
        if accounts.FILES.fullmatch(entry.path):
            keys = {"facts": {"mode": keys["facts"]["mode"]}} | accounts.describe(self.place, entry.path)
        if entry.path in packaged():
            keys["about"] = {"edited": "yes"}
        if entry.path in layouts.IDENTITY:
            keys["about"] = {"identity": "yes"}
        return keys


def is_cache(path: str) -> bool:
    return is_passing(path) or bool(INDEXED.match(path)) or path in layouts.CACHES


def has_only_caches(folder: str) -> bool:
    with contextlib.suppress(OSError):
        return bool(names := os.listdir(folder)) and all(is_passing(f"{folder}/{name}") for name in names)
    return False


def is_program(path: str) -> bool:
    with open(path, "rb") as file:
        return file.read(4) == b"\x7fELF"


def is_compiled_from_package(folder: str) -> bool:
    return folder.endswith("/__pycache__") and os.path.dirname(folder) in packaged()


def is_left_out(path: str, elsewhere: set[str]) -> bool:
    return path in elsewhere or path in OF_THE_KERNEL or bool(LEFT_OUT.match(path)) or path in layouts.LEFT_OUT


def roots(folder: str, elsewhere: set[str]) -> Iterator[str]:
    yield folder
    if folder in SHARED:
        for one in sorted(os.scandir(folder), key=lambda one: one.name):
            if one.is_dir(follow_symlinks=False) and not is_left_out(one.path, elsewhere):
                yield from roots(one.path, elsewhere)


def read(place: Place) -> None:
    # These files have room of their own, and so take none from the data folders.
    place.room["files"] = place.most_files
    first = place.earlier.get((f"{place.name}: folder /", ""), {}).get("about", {})
    untouched = layers.still_untouched(first.get("untouched", "{}"))
    shipped, elsewhere = PackageFiles(place), read_elsewhere(place) | set(untouched)
    folders = [LastingFolder(place, root, shipped, elsewhere) for root in roots("/", elsewhere)]
    reported = set(elsewhere)
    # The small ones come first, so that the room ends in as few as possible.
    for folder in sorted(folders, key=lambda one: len(one.entries[0])):
        if folder.entries[0] or folder.root not in packaged() or folder.earlier("folder", folder.root):
            folder.read()
            reported |= {folder.root, *folder.reported}
    top = folders[0]
    times = {path: status.st_ctime_ns for path, status in shipped.statuses.items() if path not in defaults()}
    if place.is_first:
        top.item["about"] |= shipped.summary() | {"untouched": layers.find_untouched(shipped.folders, reported, times)}
    elif "packages" in first:
        top.item["packageFiles"] = list(shipped.changes(first, is_cache))
    if place.is_for_change:
        top.item["packages"] = versions()
        if place.is_first:
            copies.mark(place)
    if top.has_content:
        # These two show changes that no item has, and that a boot may bring to light.
        count = len(times) + sum(one.files for one in untouched.values())
        newest = max([0, *times.values(), *(one.written for one in untouched.values())])
        opened = {name for process in place.processes.values() for name in process.descriptors.values()}
        deleted = [name for name in opened if re.match(r"/(?!memfd:|(dev|run|tmp|var/tmp)/).* \(deleted\)$", name)]
        top.item["about"] |= {"shipped": f"{count} {newest}", "deleted": str(len(deleted))}
