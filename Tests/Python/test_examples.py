"""The manual shows the drills that are tested."""

import re
import textwrap
from pathlib import Path

import pytest

TESTS = Path(__file__).parents[1]


def test_each_example_is_part_of_the_tested_manifest():
    examples = re.findall(r"(?s)```yaml\n(.*?)```", (TESTS.parent / "Examples/FAILOVERS.md").read_text())
    manifest = (TESTS / "Projects/replicas/drills/sandbox/profile.yml").read_text()
    assert examples and not [one for one in examples if one not in manifest]


@pytest.mark.parametrize("name", ["release-deletes-orders", "erp-upgrade-overwrites"])
def test_the_guide_shows_real_verdicts_of_changes(name):
    printed = (TESTS / f"Swift/Judges/Golden/{name}.txt").read_text().strip().splitlines()
    assert "\n".join(printed[:2]) in (TESTS.parent / "docs/guides/02-charts.md").read_text()


def test_the_readme_shows_the_real_drill():
    (example,) = re.findall(r"(?s)```swift\n(.*?)```", (TESTS.parent / "README.md").read_text())
    assert textwrap.indent(example, "    ") in (TESTS.parent / "Drills/VaultSeal.swift").read_text()


def test_only_the_supported_api_is_public():
    table = (TESTS.parent / "docs/reference/running.md").read_text().partition("## The supported API")[2]
    supported = set(re.findall(r"`(\w+)`", "".join(re.findall(r"(?m)^\|[^|]*", table))))
    sources = "".join(file.read_text() for file in (TESTS.parent / "Sources").rglob("*.swift"))
    kinds = "struct|class|enum|actor|protocol|typealias|func|let|var"
    shown = re.findall(rf"(?m)^public (?:\S+ )*?(?:{kinds}) (\w+)", sources)
    assert set(shown) == supported
