"""The manual shows the drills that are tested."""

import re
import textwrap
from pathlib import Path

TESTS = Path(__file__).parents[1]


def test_each_example_is_part_of_the_tested_manifest():
    examples = re.findall(r"(?s)```yaml\n(.*?)```", (TESTS.parent / "docs/other-recoveries.md").read_text())
    manifest = (TESTS / "Labs/verdicts/replicas/drills/sandbox/profile.yml").read_text()
    assert examples and not [one for one in examples if one not in manifest]


def test_the_readme_shows_the_real_drill():
    (example,) = re.findall(r"(?s)```swift\n(.*?)```", (TESTS.parent / "README.md").read_text())
    assert textwrap.indent(example, "    ") in (TESTS.parent / "Drills/VaultSeal.swift").read_text()


def test_the_manual_lists_each_page():
    docs = TESTS.parent / "docs"
    listed = set(re.findall(r"\(([\w-]+\.md)\)", (docs / "README.md").read_text()))
    assert listed | {"README.md"} == {page.name for page in docs.glob("*.md")}


def test_generated_documentation_shows_only_the_supported_api():
    table = (TESTS.parent / "docs/swift-test.md").read_text().partition("## The supported API")[2]
    supported = set(re.findall(r"`(\w+)`", "".join(re.findall(r"(?m)^\|[^|]*", table))))
    sources = "".join(file.read_text() for file in (TESTS.parent / "Sources").rglob("*.swift"))
    kinds = "struct|class|enum|actor|protocol|typealias|func|let|var"
    shown = re.findall(rf"(?m)(?<!visibility: internal\)\n)^public (?:\S+ )*?(?:{kinds}) (\w+)", sources)
    assert set(shown) == supported
