"""Chooses the tests that run: those without a lab, one slice of those with one, or the generator's."""

import os
from collections import Counter
from pathlib import Path

import pytest

#: A slice is full when its tests take so long on an idle host with two cores.
MINUTES = 8

os.environ.setdefault("DRILLCTL", str(Path(__file__).parents[1] / ".build/debug/drillctl"))


def pytest_addoption(parser):
    parser.addoption(
        "--slice", type=int, metavar="N", help="only this slice of the tests with a lab; any number chooses one"
    )
    parser.addoption("--rounds", type=int, metavar="N", help="only the readers' generator, N rounds for each program")
    parser.addoption("--seed", type=int, default=0, metavar="N", help="the seed of the generator's first round")


def pytest_configure(config):
    if config.option.rounds is not None and config.option.rounds < 1:
        raise pytest.UsageError("--rounds must be 1 or more")
    if not config.option.markexpr and config.option.slice is None and config.args_source != config.ArgsSource.ARGS:
        config.option.markexpr = "not lab"


def slices(items):
    """Packs the tests with a lab into slices. Those under one `lab` marker share their fixtures, and stay together."""
    groups = {}
    for item in items:
        if (marker := item.get_closest_marker("lab")) and not item.get_closest_marker("always"):
            groups.setdefault((item.path, id(marker)), (marker.kwargs["minutes"], []))[1].append(item)
    packed = []
    for group in sorted(groups.values(), key=lambda group: -group[0]):
        room = next((one for one in packed if sum(minutes for minutes, _ in [*one, group]) <= MINUTES), None)
        if room is None:
            packed.append(room := [])
        room.append(group)
    return [{item for _, tests in one for item in tests} for one in packed]


# Before `-k` and `-m` take tests away, so that a number always means the same slice.
@pytest.hookimpl(tryfirst=True)
def pytest_collection_modifyitems(config, items):
    if config.option.rounds:
        keep(config, items, {item for item in items if "generate" in item.fixturenames})
    if config.option.slice is None:
        return
    if not (packed := slices(items)):
        raise pytest.UsageError("--slice: none of these tests needs a lab")
    number = config.option.slice % len(packed)
    config.get_terminal_writer().line(f"slice {number} of 0 to {len(packed) - 1}")
    keep(config, items, packed[number])


def keep(config, items, chosen):
    config.hook.pytest_deselected(items=[item for item in items if item not in chosen])
    items[:] = [item for item in items if item in chosen]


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


def pytest_runtest_setup(item):
    if item.get_closest_marker("lab") and not os.access(os.environ["DRILLCTL"], os.X_OK):
        pytest.exit(f"{os.environ['DRILLCTL']} is missing: run `make build`, or set DRILLCTL", returncode=2)
