"""The examples of docs/other-recoveries.md are the drills whose verdicts are recorded."""

import re
from pathlib import Path

TESTS = Path(__file__).parent


def test_each_example_is_part_of_the_tested_manifest():
    examples = re.findall(r"(?s)```yaml\n(.*?)```", (TESTS.parent / "docs/other-recoveries.md").read_text())
    manifest = (TESTS / "verdicts/replicas/drills/sandbox/profile.yml").read_text()
    assert examples and not [one for one in examples if one not in manifest]
