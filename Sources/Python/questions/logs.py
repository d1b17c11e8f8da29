"""Counts the errors that each service logs: in the journal, in the output of its container, and in its own files."""

import contextlib
import ipaddress
import json
import os
import re
import subprocess
import time
from collections import Counter, defaultdict
from collections.abc import Container, Iterator

from asking import Asking
from daemons import Service

ERROR = re.compile(r"(?i:\b(error|fatal|panic|crit(ical)?|emerg)\b)|[a-z](Error|Exception)\b|\[[EF]\]|^E\d{4} ")
# The journal's priorities from `emerg` to `err`.
GRAVE = ("0", "1", "2", "3")
# What differs from line to line, and may be data or a secret: quotations, long words, and words with digits.
VARYING = re.compile(r"""'[^'\s]*'|"[^"\s]*"|\S*\d\S*|\S{20,}""")
DATE = re.compile(r"\b(Mon|Tue|Wed|Thu|Fri|Sat|Sun|Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)\b")
# Of these, a quoted word says what is wrong if each line has the same one.
QUOTED_WORD = re.compile(r"""['"][A-Za-z_][A-Za-z_.-]{0,30}['"]""")
# What the resolvers and kernels say in a sandbox, through any language.
UNREACHED = re.compile(
    r"(?i)name resolution|name or service not known|no such host|resolve host|unknownhost|getaddrinfo|\bENOTFOUND"
    r"|EAI_AGAIN|server misbehaving|network is unreachable|ENETUNREACH"
)
HOST = re.compile(r"""(?:://|lookup |host[=: ]+|getaddrinfo \w* ?|for |tcp )['"]?([a-z0-9-]+(?:\.[a-z0-9-]+)+)""")
REPEATS = 3
MOST_LINES, MOST_BYTES = 5000, 1 << 19


def pattern_of(line: str, kept: Container[str] = ()) -> str:
    masked = VARYING.sub(lambda word: word[0] if word[0] in kept else "…", DATE.sub("…", line))
    return " ".join(re.sub(r"…[\s…]*", "… ", masked).lstrip("… ").split()[:16])


def quote_of(lines: list[str]) -> str:
    same = set(QUOTED_WORD.findall(lines[0])).intersection(*map(QUOTED_WORD.findall, lines))
    return pattern_of(lines[0], same)


def is_outside(host: str, asking: Asking) -> bool:
    with contextlib.suppress(ValueError):
        return ipaddress.ip_address(host).is_global
    return host not in asking.request["names"] and not host.endswith((".svc", ".local", ".localhost"))


def unreached_host(line: str, asking: Asking) -> str | None:
    """`outside` if the line says that a host beyond the lab cannot be reached, and `unknown` if it may say so."""
    if not UNREACHED.search(line):
        return None
    return "outside" if any(is_outside(host, asking) for host in HOST.findall(line)) else "unknown"


def log_files(service: Service) -> set[str]:
    written = (process.descriptors[one] for process in service.processes for one in process.written_descriptors())
    return {path for path in written if service.kind == "unit" and path.endswith(".log") and "/log" in path}


def sizes(services: list[Service]) -> dict[str, int]:
    """Each program writes times in its own way. So of its files, only that counts which the questions add."""
    outputs = {path for service in services for path in service.outputs}
    paths = {path for service in services for path in log_files(service)} - outputs
    return {path: os.path.getsize(path) for path in paths if os.path.isfile(path)}


def last_lines(path: str, start: int = 0) -> list[str]:
    with contextlib.suppress(OSError), open(path, "rb") as file:
        file.seek(max(start, os.path.getsize(path) - MOST_BYTES))
        return file.read().decode(errors="replace").splitlines()
    return []


def output_of(service: Service, since: float) -> Iterator[str]:
    earliest = time.strftime("%Y-%m-%dT%H:%M:%S", time.gmtime(since))
    for line in (line for path in service.outputs for line in last_lines(path)):
        with contextlib.suppress(ValueError, KeyError):
            if line.startswith("{"):
                moment, text = map(json.loads(line).__getitem__, ("time", "log"))
            else:
                moment, _, _, text = line.split(" ", 3)
            if moment >= earliest:
                yield text


def in_journal(since: float) -> Iterator[tuple[str, str]]:
    command = ["journalctl", f"--since=@{since:.0f}", f"--lines={MOST_LINES}", "--output=json", "--quiet"]
    command.append("--output-fields=MESSAGE,PRIORITY,_SYSTEMD_UNIT")
    for entry in map(json.loads, subprocess.check_output(command).splitlines()):
        text = entry.get("MESSAGE")
        if isinstance(text, str) and (entry.get("PRIORITY") in GRAVE or ERROR.search(text)):
            yield str(entry.get("_SYSTEMD_UNIT")).removesuffix(".service"), text


def errors_since(since: float, services: list[Service], starts: dict[str, int]) -> dict[tuple[str, str], list[str]]:
    """The lines of each service and pattern. `starts` says from where each file is read."""
    names = {service.name for service in services}
    errors = [(name, text) for name, text in in_journal(since) if name in names]
    for service in services:
        lines = list(output_of(service, since))
        for path in log_files(service) & starts.keys():
            lines += last_lines(path, starts[path])
        errors += [(service.name, line) for line in lines if ERROR.search(line)]
    found = defaultdict(list)
    for name, text in errors:
        if pattern := pattern_of(text):
            found[name, pattern].append(text)
    return found


def ask(asking: Asking, services: list[Service]) -> None:
    """In the base all errors count, and later only those since the lab has become healthy or the forms were sent."""
    view, seconds, now = asking.views[asking.place], asking.request.get("secondsHealthy"), time.time()
    since = view.get("began") or (now - seconds if seconds else 1)
    errors = errors_since(since, services, view["logs"] if since > 1 else dict.fromkeys(view["logs"], 0))
    of_questions: Counter[tuple[str, str]] = Counter()
    if errors and seconds:
        recent = errors_since(now - asking.request["secondsAsked"] - 1, services, view["logs"])
        of_questions.update({key: len(lines) for key, lines in recent.items()})
    for (name, pattern), lines in errors.items():
        logged = {
            "quote": quote_of(lines),
            "count": len(lines),
            "precedesQuestions": len(lines) > of_questions[name, pattern],
            "unreachedHost": unreached_host(lines[0], asking),
        }
        asking.answer(
            "error", asking.place, f"log of {name}", "broken", pattern, matters=len(lines) >= REPEATS, logged=logged
        )
