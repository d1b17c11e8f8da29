"""What is compared of one file, and the trace that shows later whether it was touched."""

import contextlib
import ctypes
import functools
import grp
import hashlib
import os
import pwd
import stat
import struct

from place import Json, Place
from rows import digest

AT_FDCWD, AT_SYMLINK_NOFOLLOW, STATX_BTIME = -100, 0x100, 0x800
ACLS = {"system.posix_acl_access": "an ACL", "system.posix_acl_default": "a default ACL"}
ACL_USER, ACL_GROUP = 2, 8
# These attributes belong to a file system, and not to a file.
OF_THE_SYSTEM = ("security.selinux", "trusted.overlay.", "user.overlay.")
statx = ctypes.CDLL(None).statx


def time_of_birth(path: str) -> int | None:
    """In nanoseconds, if the file system keeps it."""
    answer = ctypes.create_string_buffer(256)
    if statx(AT_FDCWD, os.fsencode(path), AT_SYMLINK_NOFOLLOW, STATX_BTIME, answer) == 0:
        known, seconds, nanoseconds = struct.unpack_from("=I76xqI", answer)
        if known & STATX_BTIME:
            return int(seconds * 10**9 + nanoseconds)
    return None


def birth(path: str, status: os.stat_result) -> int:
    """A number that is new if the file was deleted and made again. Inode numbers are used again at once."""
    return time_of_birth(path) or status.st_ino


def trace(place: Place, path: str, status: os.stat_result) -> Json:
    """A LabSurvey.Trace. A folder is not written when its files are."""
    if stat.S_ISDIR(status.st_mode):
        return {"born": birth(path, status)}
    found = {"born": birth(path, status), "written": status.st_ctime_ns, "size": status.st_size}
    return found | {"modified": status.st_mtime_ns} | ({"isOpen": True} if place.is_written(status) else {})


@functools.cache
def user(number: int) -> str | None:
    with contextlib.suppress(KeyError):
        return pwd.getpwuid(number).pw_name
    return None


@functools.cache
def group(number: int) -> str | None:
    with contextlib.suppress(KeyError):
        return grp.getgrgid(number).gr_name
    return None


def ownership(status: os.stat_result) -> dict[str, str]:
    """A file's owner and mode. The owner is named, since a rebuilt machine may give him another number."""
    names = user(status.st_uid), group(status.st_gid)
    owner = f"{names[0]}:{names[1]}" if all(names) else f"{status.st_uid}:{status.st_gid}"
    return {"owner": owner, "mode": f"{status.st_mode & 0o7777:04o}"}


def attributes(path: str) -> dict[str, str]:
    """The digests of a file's ACLs and extended attributes."""
    found = {}
    with contextlib.suppress(OSError):
        for name in os.listxattr(path, follow_symlinks=False):
            value = os.getxattr(path, name, follow_symlinks=False)
            if name in ACLS:
                entries = [
                    f"{tag} {rights} {(user if tag == ACL_USER else group)(who) or who}"
                    if tag in (ACL_USER, ACL_GROUP)
                    else f"{tag} {rights}"
                    for tag, rights, who in struct.iter_unpack("<HHI", value[4:])
                ]
                found[ACLS[name]] = digest(str(sorted(entries)).encode())
            elif not name.startswith(OF_THE_SYSTEM):
                found[f"attribute {shown(name)}"] = digest(value)
    return found


def shown(name: str) -> str:
    """A name as JSON can have it, whatever its encoding."""
    return name if name.isascii() else os.fsencode(name).decode(errors="backslashreplace")


def content(place: Place, path: str, status: os.stat_result) -> str | None:
    """A file's digest, if there is room for it."""
    if not place.take("bytes", status.st_size):
        return None
    with open(path, "rb") as file:
        # file_digest begins with a large buffer, which takes longer than a small file does.
        if status.st_size < 1 << 18:
            return digest(file.read())
        found: str = place.memory.recall("content", status)
        if not found:
            found = hashlib.file_digest(file, "sha256").hexdigest()[:16]
            place.remember("content", status, found)
        return found


def beginning(place: Place, path: str, size: int) -> dict[str, str]:
    """The facts of a file as if it had only its first bytes."""
    if not place.take("bytes", size):
        return {}
    found = hashlib.sha256()
    with open(path, "rb") as file:
        while block := file.read(min(size - file.tell(), 1 << 20)):
            found.update(block)
        return {"size": str(file.tell()), "content": found.hexdigest()[:16]}


def describe(place: Place, path: str, status: os.stat_result) -> Json:
    """The keys of the item for a file, a link or a folder."""
    if stat.S_ISLNK(status.st_mode):
        return {"facts": {"type": "link", "target": shown(os.readlink(path))}}
    keys: Json = {"facts": ownership(status)}
    if parts := attributes(path):
        keys["parts"] = parts
    if stat.S_ISREG(status.st_mode):
        keys["facts"] |= {"type": "file", "size": str(status.st_size)}
        if found := content(place, path, status):
            keys["facts"]["content"] = found
        else:
            keys["doubt"] = "it is so large that only its size was compared"
    return keys
