"""Chooses the tests that run: the quick ones, one slice of the others, or the generator's."""

import os
from collections import Counter
from pathlib import Path

import pytest

from Tests.Support import resume, slices

#: A test that uses one of these fixtures is slow, also without the marker. It takes about so many seconds.
SLOW_FIXTURES = {"generate": 10, "machine": 3, "mac": 3, "any_mac": 3, "ansible": 2, "conda": 2, "openbao": 1}

os.environ.setdefault("DRILLCTL", str(Path(__file__).parents[2] / ".build/debug/drillctl"))


def pytest_addoption(parser):
    parser.addoption("--slice", type=int, metavar="N", help="only this slice of the slow tests; any number chooses one")
    parser.addoption("--changed", action="store_true", help="only the slow tests that suit recent changes")
    parser.addoption("--resume", type=Path, metavar="FILE", help="all slow tests but those that FILE lists as passed")
    parser.addoption("--rounds", type=int, metavar="N", help="only the readers' generator, N rounds for each program")
    parser.addoption("--seed", type=int, default=0, metavar="N", help="the seed of the generator's first round")


def pytest_configure(config):
    if config.option.rounds is not None and config.option.rounds < 1:
        raise pytest.UsageError("--rounds must be 1 or more")
    is_slice = config.option.changed or config.option.slice is not None or config.option.resume
    if not (config.option.markexpr or config.option.rounds or is_slice or config.args_source == config.ArgsSource.ARGS):
        config.option.markexpr = "not lab and not slow"


# Before `-k` and `-m` take tests away, so that a number always means the same slice.
@pytest.hookimpl(tryfirst=True)
def pytest_collection_modifyitems(config, items):
    mark_by_fixtures(items)
    if config.option.rounds:
        keep(config, items, {item.nodeid for item in items if "generate" in item.fixturenames})
    if config.option.changed or config.option.slice is not None:
        choose = changed_slice if config.option.changed else numbered_slice
        others = [item for item in items if not item.get_closest_marker("always")]
        keep(config, items, slices.tests(choose(config, groups_of(others))))
    if config.option.resume:
        progress = resume.Progress(config.option.resume, groups_of(items), config.rootpath)
        config.pluginmanager.register(progress)
        keep(config, items, slices.tests(progress.remaining()))


def marker_of(item):
    return item.get_closest_marker("lab") or item.get_closest_marker("slow")


def mark_by_fixtures(items):
    """Gives the tests of each file that use slow fixtures one marker, with the sum of their times."""
    files = {}
    for item in items:
        if not marker_of(item) and (names := SLOW_FIXTURES.keys() & item.fixturenames):
            files.setdefault(item.path, {})[item] = max(SLOW_FIXTURES[name] for name in names)
    for seconds in files.values():
        marker = pytest.mark.slow(minutes=sum(seconds.values()) / 60)
        for item in seconds:
            item.add_marker(marker)


def groups_of(items):
    groups = {}
    for item in items:
        if marker := marker_of(item):
            new = slices.Group(item.nodeid.partition("::")[0], marker.kwargs["minutes"])
            groups.setdefault((item.path, id(marker)), new).tests.append(item.nodeid)
    if not groups:
        raise pytest.UsageError("none of these tests is in a slice")
    return list(groups.values())


def numbered_slice(config, groups):
    packed = slices.pack(groups)
    number = config.option.slice % len(packed)
    config.get_terminal_writer().line(f"slice {number} of 0 to {len(packed) - 1}")
    return packed[number]


def changed_slice(config, groups):
    files, commit = slices.recent_changes(config.rootpath)
    required = slices.required(groups, slices.changes_since_release(config.rootpath))
    others = [group for group in groups if group not in required]
    chosen = slices.choose(others, files, seed=commit)
    left_out = [group for group in others if group not in chosen]
    say = config.get_terminal_writer().line
    for title, listed in ("not chosen", left_out), ("required", required), ("chosen", chosen):
        say(f"{title}, {slices.minutes(listed):.1f} minutes:")
        for group in listed:
            say(f"{group.minutes:6.1f}  {'affected' if group.is_affected_by(files) else '':8}  {group.name}")
    return required + chosen


def keep(config, items, chosen):
    config.hook.pytest_deselected(items=[item for item in items if item.nodeid not in chosen])
    items[:] = [item for item in items if item.nodeid in chosen]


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


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport():
    """CI has installed all that the tests need, so there a test may only be skipped on purpose."""
    report = yield
    if report.skipped and os.environ.get("CI") and "on purpose: " not in str(report.longrepr):
        report.outcome = "failed"
        report.longrepr = f"CI allows no such skip. Add what is missing to Scripts/setup.sh.\n{report.longrepr}"
    return report
