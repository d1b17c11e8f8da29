"""The alert that the guide to the game day shows, as Prometheus evaluates it."""

import json
import re
import subprocess
from pathlib import Path

import pytest

GUIDE = Path(__file__).parents[3] / "docs/guides/08-gameday.md"
PASSED = "recovery_gameday_last_success_timestamp_seconds"

# Only the set-up for the slow tests installs Prometheus.
pytestmark = pytest.mark.slow


@pytest.mark.parametrize(
    ("metric", "values", "day", "fires"),
    [
        (PASSED, "0x50", 39, False),
        (PASSED, "0x50", 41, True),
        (PASSED, "0x2", 30, False),
        (PASSED, "0x2", 45, True),
        ("recovery_gameday_success", "0x50", 1, True),
    ],
    ids=["recent", "old", "asleep", "gone", "never"],
)
def test_it_fires_after_40_days_without_a_pass(tmp_path, metric, values, day, fires):
    (tmp_path / "rules.yml").write_text(re.search(r"```yaml\n(groups:.*?)```", GUIDE.read_text(), re.DOTALL)[1])
    alert = {"eval_time": f"{day}d", "alertname": "NoGameDayHasPassed", "exp_alerts": [{}] * fires}
    test = {"interval": "1d", "input_series": [{"series": metric, "values": values}], "alert_rule_test": [alert]}
    plan = {"rule_files": ["rules.yml"], "evaluation_interval": "1d", "tests": [test]}
    (tmp_path / "test.yml").write_text(json.dumps(plan))
    subprocess.run(["promtool", "test", "rules", "test.yml"], cwd=tmp_path, check=True)
