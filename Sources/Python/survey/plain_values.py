"""Finds the numbers, durations and schedules that a verdict may show, since they cannot be secrets."""

import os
import re
import stat
from collections import defaultdict
from collections.abc import Mapping

from place import Json

NUMBER = re.compile(r"-?\d{1,12}(\.\d+)?")
# A number with a unit, a switch, or a schedule of cron or systemd. A small number is too short for a PIN.
NO_SECRET = re.compile(
    r"(?i)-?\d{1,3}(\.\d+)?|(\d+(\.\d+)? ?([kmgt]i?b?|[bdhswy%]|ms|min|sec|days?|hours?|weeks?) ?){1,3}"
    r"|true|false|yes|no|on|off|@?(hour|dai|week|month|year)ly|([\d*/,-]+ ){4}[\w*/,-]+"
    r"|([a-z,.]{3,20} )?([\d*/,.]+-[\d*/,.-]+ )?[\d*/,.]+:[\d*/,.:]+"
)
# These names can only keep a value out of a verdict, and never let one in.
SENSITIVE = re.compile(r"(?i)(pass(word|wd|phrase)?|secret|token|key|pin|salt|seed)$")
SETTING = re.compile(
    r"(?m)^[ \t]*(?:export )?([A-Za-z][\w.-]{0,60})(?:[ \t]*[=:]|[ \t])[ \t]*"
    r"""["']?([^#;"'\n]{1,60}?)["']?[ \t]*(?:[#;].*)?$"""
)
MOST_SETTINGS = 200
# Kubernetes itself reads these fields of an object, and takes them for names or paths.
NAMING_FIELD = re.compile(
    r".*(\]\.(image|mountPath|subPath|operator|targetPort|alert)|\.(claim|ingressClass|storageClass)Name"
    r"|/ingress\.class|\.nodeSelector\..*|\.labels\.(helm\.sh/chart|chart|app\.kubernetes\.io/version))"
)
ARGUMENTS = re.compile(r".*ontainers\[[^]]*\]\.(args|command)")
OPTION = re.compile(r"(--[a-z][a-z0-9._-]*)(?:=(.*))?", re.DOTALL)
PATH_OR_PORT = re.compile(r"(/[a-z][a-z._-]*)+/?|[\d.]*:\d{1,5}")
HIDDEN = "…"


def can_be_shown(name: str, value: str, is_public: bool) -> bool:
    """A long number may be a PIN, so it is shown only if it is in no private place."""
    is_plain = NO_SECRET.fullmatch(value) or (is_public and NUMBER.fullmatch(value))
    return bool(is_plain) and not SENSITIVE.search(name)


def of_fields(fields: Mapping[str, object]) -> dict[str, str]:
    """The plain values among the fields of an object that is no secret, such as a role or a Deployment."""
    texts = {name: str(value).lower() if isinstance(value, bool) else str(value) for name, value in fields.items()}
    # A program's own numbers are typed. Digits in a text come from a person, as in a variable of the environment.
    return {name: text for name, text in texts.items() if can_be_shown(name, text, not isinstance(fields[name], str))}


def argument(word: str, previous: str) -> str:
    """An argument may have a password, so only the name of a long option, a path and a plain value are shown."""
    option = OPTION.fullmatch(word)
    if option and option[2] is None:
        return word
    name, value = option.groups() if option else (previous, word)
    is_plain = can_be_shown(name, value, False) or PATH_OR_PORT.fullmatch(value) and not SENSITIVE.search(name)
    return (f"{name}=" if option else "") + (value if is_plain else HIDDEN)


def of_object(fields: Mapping[str, object]) -> dict[str, str]:
    """The same as `of_fields` for an object of Kubernetes, with its images, mounts and arguments."""
    found = of_fields(fields)
    for name, value in fields.items():
        if NAMING_FIELD.fullmatch(name) and isinstance(value, str):
            found[name] = value
        elif ARGUMENTS.fullmatch(name) and isinstance(value, list):
            found[name] = " ".join(map(argument, value, ["", *value]))
    return found


def of_settings(text: bytes, status: os.stat_result) -> dict[str, str]:
    """The plain values in a file of settings. A name that is set several times has all of them."""
    is_public = bool(status.st_mode & stat.S_IROTH)
    found: dict[str, list[str]] = defaultdict(list)
    for name, value in SETTING.findall(text.decode(errors="replace")):
        found[name].append(value)
    plain = {
        name: " and ".join(values)
        for name, values in found.items()
        if len(values) <= 3 and all(can_be_shown(name, value, is_public) for value in values)
    }
    return plain if len(plain) <= MOST_SETTINGS else {}


def of_jobs(jobs: list[bytes], has_users: bool) -> dict[str, str]:
    """The schedules in a crontab. A job is named by its program, since its arguments may have a password."""
    found: dict[str, list[str]] = defaultdict(list)
    for job in jobs:
        words = job.decode(errors="replace").split()
        length = 1 if words[0].startswith("@") else 5
        programs = (word for word in words[length + has_users :] if "=" not in word)
        program = os.path.basename(next(programs, ""))
        found[f"the schedule of {program}" if re.fullmatch(r"[\w.-]+", program) else "a schedule"].append(
            " ".join(words[:length])
        )
    return {name: " and ".join(schedules) for name, schedules in found.items()}


def add(item: Json, values: dict[str, str]) -> None:
    if values:
        item["plainValues"] = values
