#!/usr/bin/env python3
"""wall-proof.py [EVENTS]: whether every test that Tests/Swift/Boundary/Hostile/COUPLINGS.md names, but those of VMs, ran and passed
in the run whose event stream EVENTS is (`swift test --event-stream-output-path`). Without EVENTS, it prints a filter for their suites."""
import json
import pathlib
import re
import sys

page = pathlib.Path(__file__).parents[2] / "Tests/Swift/Boundary/Hostile/COUPLINGS.md"
rows = [line for line in page.read_text().splitlines() if line.startswith("|")]
named = {name for row in rows for name in re.findall(r"`(\w+\.\w+/\w+\([^`]*\))`", row)}
others = {name for name in named if "VirtualMachineTests" in name}
if len(sys.argv) == 1:
    print("|".join(sorted({name.partition("/")[0] for name in named})))
    sys.exit()

ended, passed, troubled = False, set(), set()
for line in open(sys.argv[1]):
    event = json.loads(line)
    if event["kind"] != "event":
        continue
    event = event["payload"]
    # `Module.Suite/function(label:)/File.swift:line:column`
    test = event.get("testID", "").rpartition("/")[0]
    if event["kind"] == "runEnded":
        ended = True
    elif event["kind"] == "testEnded" and any(said["symbol"] == "pass" for said in event["messages"]):
        passed.add(test)
    elif event["kind"] in ("issueRecorded", "testSkipped", "testCancelled"):
        troubled.add(test)

missing = sorted(named - others - (passed - troubled))
for name in missing:
    print(f"wall: {name} did not run and pass", file=sys.stderr)
if not ended:
    print(f"wall: the run of {sys.argv[1]} was cut off", file=sys.stderr)
if missing or not ended or not named - others:
    sys.exit(1)
left = f", {len(others)} need VMs" if others else ""
print(f"wall: {len(named - others)} tests of the isolation ran and passed{left}")
