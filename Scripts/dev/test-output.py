#!/usr/bin/env python3
"""Shortens what Swift Testing prints, for test.sh.

test-output.py progress COPY   reads the event stream from standard input, keeps it in COPY, and prints progress
test-output.py summary LOG     prints the failures in LOG and its closing line; exits 1 if it has no such line
"""

import json
import os
import re
import select
import sys
import time
from pathlib import Path

# Each message of Swift Testing begins with one of these symbols; any other line continues the message before it.
FAILURE, OTHER_SYMBOLS = "✘", "◇✔➜━"
CLOSING_LINE = re.compile(r"^\S+ +Test run with \d+ tests? ")
# How much of the log is shown when the run did not come to its end.
LAST_LINES = 60
MOST_NAMED = 20
SECONDS_TO_BEGIN = 20


def progress(copy: Path) -> int:
    """Prints a line for each tenth of the tests, and at the end those that were skipped or never ended.

    CI has installed all that the tests need, so there it returns 1 unless each skip says that it is on purpose.
    """
    began = time.monotonic()
    tests: set[str] = set()
    running: set[str] = set()
    done: set[str] = set()
    failed: set[str] = set()
    skipped: dict[str, set[str]] = {}
    by_accident: set[str] = set()
    tenths = 0
    if not select.select([sys.stdin], [], [], SECONDS_TO_BEGIN)[0]:
        print("test: no test has begun yet; SwiftPM may be waiting for another build, see the log", flush=True)
    with copy.open("wb") as kept:
        for line in sys.stdin.buffer:
            kept.write(line)
            try:
                record = json.loads(line)
            except ValueError:
                continue  # A crash can cut the last line short.
            payload = record["payload"]
            if record["kind"] == "test" and payload["kind"] == "function":
                tests.add(payload["id"])
            test = payload.get("testID")
            if test not in tests:
                continue
            if payload["kind"] == "testStarted":
                running.add(test)
            elif payload["kind"] == "issueRecorded" and not payload["issue"].get("isKnown"):
                failed.add(test)
            elif payload["kind"] == "testEnded":
                running.discard(test)
                done.add(test)
            elif payload["kind"] == "testSkipped":
                said = " ".join(message["text"] for message in payload["messages"])
                skipped.setdefault(said.partition(" skipped")[2], set()).add(test.partition("/")[0])
                if os.environ.get("CI") and "on purpose: " not in said:
                    by_accident.add(test)
                done.add(test)
            if len(done) * 10 // len(tests) > tenths:
                tenths = len(done) * 10 // len(tests)
                seconds = time.monotonic() - began
                print(f"test: {len(done)} of {len(tests)} done, {len(failed)} failed, {seconds:.0f} s", flush=True)
    for reason, suites in skipped.items():
        names = ", ".join(sorted(suites)) if len(suites) <= MOST_NAMED else f"{len(suites)} suites"
        print(f"test: skipped in {names}{reason}")
    for test in sorted(running)[:MOST_NAMED]:
        print(f"test: never ended: {test}")
    if len(running) > MOST_NAMED:
        print(f"test: never ended: {len(running) - MOST_NAMED} more")
    for test in sorted(by_accident):
        print(f"test: CI allows no such skip; add what is missing to Scripts/setup.sh: {test}")
    return 1 if by_accident else 0


def summary(log: Path) -> int:
    """Prints each failure with its details, then the closing line, or else the end of the log."""
    lines = log.read_text(encoding="utf-8", errors="replace").split("\n")
    closing = [line for line in lines if CLOSING_LINE.match(line)]
    in_failure = False
    for line in lines:
        if line.startswith((FAILURE, *OTHER_SYMBOLS)):
            in_failure = line.startswith(FAILURE) and line not in closing
        if in_failure:
            print(line)
    if closing:
        print(closing[-1])
        return 0
    print(*lines[-LAST_LINES:], sep="\n")
    print(f"test: the run did not come to its end; above are the last lines of {log}")
    return 1


def main() -> int:
    match sys.argv[1:]:
        case ["progress", copy]:
            return progress(Path(copy))
        case ["summary", log]:
            return summary(Path(log))
    print(__doc__, file=sys.stderr)
    return 2


if __name__ == "__main__":
    sys.exit(main())
