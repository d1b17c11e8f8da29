"""Says which accounts of a machine have more rights than a guest, and how one logs in to them."""

import contextlib
import glob
import grp
import pwd
import re
import shutil
from collections.abc import Iterator
from pathlib import Path

from place import Place, Unreadable
from rows import digest

# Debian gives the users and groups of programs lower numbers than this. Only `users` is for anybody.
FIRST_PERSON, USERS = 1000, 100


def text_of(*patterns: str) -> str:
    texts = []
    for path in (path for pattern in patterns for path in glob.glob(pattern)):
        with contextlib.suppress(OSError):
            texts.append(Path(path).read_text(errors="replace"))
    return "\n".join(texts)


def powers(place: Place, user: pwd.struct_passwd, groups: list[grp.struct_group], sudoers: set[str]) -> Iterator[str]:
    own = [one for one in groups if user.pw_name in one.gr_mem or one.gr_gid == user.pw_gid]
    if user.pw_uid == 0:
        yield "act as root"
    for group in own:
        is_own_group = group.gr_gid == user.pw_gid and user.pw_uid < FIRST_PERSON
        if group.gr_gid < FIRST_PERSON and group.gr_gid != USERS and not is_own_group:
            yield f"act as the group {group.gr_name}"
    # Asking sudo about each account would take most of a second.
    if user.pw_uid and not sudoers.isdisjoint([user.pw_name, *(f"%{one.gr_name}" for one in own)]):
        with contextlib.suppress(Unreadable):
            for rule in re.findall(r"(?m)^\s+(\(.*)", place.ask("sudo", "--list", f"--other-user={user.pw_name}")):
                yield f"use sudo for `{rule}`"


def ways_in(user: pwd.struct_passwd, with_password: set[str]) -> Iterator[str]:
    if user.pw_name in with_password:
        yield "log in with a password"
    keys = text_of(f"{glob.escape(user.pw_dir)}/.ssh/authorized_keys*")
    for key in re.findall(r"(?m)^(?!#).*?\b(AAAA[\w+/=]{20,})", keys):
        yield f"log in with the key {digest(key.encode())[:8]}"


def read(place: Place) -> None:
    groups = grp.getgrall()
    sudoers = set(re.findall(r"[%\w.-]+", re.sub(r"(?m)^#.*", "", text_of("/etc/sudoers", "/etc/sudoers.d/*"))))
    with_password = set(re.findall(r"(?m)^([^:]+):(?![!*])", text_of("/etc/shadow")))
    for user in pwd.getpwall():
        deeds = list(powers(place, user, groups, sudoers if shutil.which("sudo") else set()))
        # A program's account owns that program's data.
        if deeds or user.pw_uid < FIRST_PERSON:
            deeds += ways_in(user, with_password)
        for deed in deeds:
            place.add_right(f"{place.name}: account {user.pw_name}", deed, [f"{place.name}: machine {place.name}"])
