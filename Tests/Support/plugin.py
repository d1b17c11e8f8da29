"""This project's options for pytest, and its rules for slow and skipped tests."""

import os
from collections import Counter
from pathlib import Path

import pytest

#: A test that uses one of these needs a lab or a server, and so is slow without the marker.
SLOW_FIXTURES = {"own_host", "machine", "mac", "any_mac", "ansible", "conda", "openbao"}

os.environ.setdefault("DRILLCTL", str(Path(__file__).parents[2] / ".build/debug/drillctl"))


def pytest_addoption(parser):
    parser.addoption("--record", action="store_true", help="renew the recording of each row of Tests/Cases that runs")
    parser.addoption("--rounds", type=int, metavar="N", help="only the readers' generator, N rounds for each program")
    parser.addoption("--seed", type=int, default=0, metavar="N", help="the seed of the generator's first round")


def pytest_configure(config):
    if config.option.rounds is not None and config.option.rounds < 1:
        raise pytest.UsageError("--rounds must be 1 or more")


# Before `-m` takes tests away.
@pytest.hookimpl(tryfirst=True)
def pytest_collection_modifyitems(config, items):
    for item in items:
        if SLOW_FIXTURES.intersection(item.fixturenames):
            item.add_marker("slow")
    if config.option.rounds:
        items[:] = [item for item in items if "generate" in item.fixturenames]


def pytest_terminal_summary(terminalreporter, config):
    if not config.option.rounds:
        return
    reports = terminalreporter.getreports("passed") + terminalreporter.getreports("failed")
    subjects = dict(value for report in reports for key, value in report.user_properties if key == "generated")
    total = Counter()
    for counts in subjects.values():
        total.update(counts)
    for name, counts in (subjects | {"in all": total}).items():
        terminalreporter.line(f"{name}: " + ", ".join(f"{count} {what}" for what, count in counts.items()))


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport():
    """CI has installed all that the tests need, so there a test may only be skipped on purpose."""
    report = yield
    if report.skipped and os.environ.get("CI") and "on purpose: " not in str(report.longrepr):
        report.outcome = "failed"
        report.longrepr = f"CI allows no such skip. Add what is missing to Scripts/setup.sh.\n{report.longrepr}"
    return report
