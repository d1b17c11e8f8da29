"""Our reading of a schedule against that of its scheduler."""

import json
import random
import sys
from contextlib import closing, suppress
from datetime import datetime, timedelta
from pathlib import Path

import pytest
from components import cron_times
from packaged import unpacked

from Tests.Support.isolation import Isolation

SCALES = cron_times.MINUTES, cron_times.HOURS, cron_times.DATES, cron_times.MONTHS, cron_times.WEEKDAYS
FIRST_MINUTE = datetime(2028, 1, 1)
TRAPS = [
    *cron_times.NICKNAMES,
    *(
        f"* * * * {days}"
        for days in "mon-sun sat-sun 1-0 1-7 sun-sat 5-7/2 */7 Monday 5#2 5L ? 1,mon-sun 2;3,4".split()
    ),
    *(f"* * {date} * 1" for date in "*/2 1-31 *,5 5,* L 9-3".split()),
    *(f"{time} * * *" for time in ("* 22-2", "5/10 *", "*/0 *", "*/90 *", "60 *", "1, *", "*-5 *", "007 *")),
    "* * * nov-feb *",
    "@every 1h",
    "@DAILY",
]


def generated_field(dice, scale):
    def value():
        if scale.names and dice.random() < 0.4:
            return dice.choice([str.lower, str.upper, str.title])(dice.choice(scale.names))
        return str(dice.randint(scale.low, scale.high + 1))

    def part():
        step = dice.randint(1, 9)
        forms = [value(), f"{value()}-{value()}", f"{value()}-{value()}/{step}", f"*/{step}", "*", f"{value()}/{step}"]
        return dice.choices(forms, [6, 6, 3, 3, 1, 1])[0]

    return ",".join(part() for _ in range(dice.choice([1, 1, 2, 3])))


def generated_schedule(dice):
    """Most fields are stars, since other lines would hardly ever fire at the minutes that are asked."""
    chosen = dice.choice([(0,), (1,), (2,), (3,), (4,), (2, 4), (2, 4), (2, 3, 4), (1, 4)])
    return " ".join(generated_field(dice, scale) if index in chosen else "*" for index, scale in enumerate(SCALES))


def sample_of_minutes():
    """Each value of each field is among them, and so is a midnight for each nickname."""
    spread = [FIRST_MINUTE + timedelta(days=13 * index, hours=index % 24, minutes=index % 60) for index in range(1, 80)]
    missing = set(range(1, 32)) - {minute.day for minute in spread}
    return spread + [FIRST_MINUTE + timedelta(days=day - 1) for day in sorted({1, 2, 3, 32} | missing)]


def firings(schedule, minutes):
    with suppress(ValueError):
        times = cron_times.of_cron(schedule)
        days, clock = set(times["days"]), set(times["minutes"])
        return [one for one in minutes if (one - FIRST_MINUTE).days in days and 60 * one.hour + one.minute in clock]
    return []


@pytest.mark.slow
def test_we_agree_with_debians_cron(tmp_path, pytestconfig):
    dice = random.Random(pytestconfig.option.seed)
    schedules = TRAPS + [generated_schedule(dice) for _ in range(100)]
    minutes = sample_of_minutes()
    cron = unpacked(("cron",)) / "usr/sbin/cron"
    with closing(Isolation.around(tmp_path, has_users=True)) as isolation:
        command = f"{sys.executable} {Path(__file__).with_name('real_cron.py')} {cron}"
        answers = json.loads(isolation.run(command, json.dumps([schedules, minutes], default=str)))
    real = {
        schedule: [minute for minute, fired in zip(minutes, answers, strict=True) if index in fired]
        for index, schedule in enumerate(schedules)
    }
    assert sum(map(bool, real.values())) > len(real) / 2
    assert [schedule for schedule in real if firings(schedule, minutes) != real[schedule]] == []


@pytest.mark.parametrize(
    ("schedule", "days"),
    [
        # 1 January 2028 is a Saturday.
        ("0 4 */2 * 1", [1, 3, 5, 7, 9, 10, 11]),
        ("0 4 5 * */3", [1, 2, 5, 8, 9]),
        ("0 4 */1 * mon", [3, 10]),
        ("0 4 5,* * mon", [3, 10]),
        ("0 4 ? * 1", [3, 10]),
        ("0 4 3/4 * *", [3, 7, 11]),
        ("CRON_TZ=Europe/Berlin @weekly", [2, 9]),
    ],
)
def test_a_cronjob_has_its_own_rule_for_days(schedule, days):
    assert [number + 1 for number in cron_times.of_kubernetes(schedule)["days"] if number < 11] == days


@pytest.mark.parametrize(("duration", "seconds"), [("24h", 86400), ("1h30m", 5400), ("1.5h", 5400), ("5ms", 1)])
def test_a_cronjob_may_count_from_its_last_run(duration, seconds):
    assert cron_times.of_kubernetes(f"@every {duration}")["interval"] == seconds


@pytest.mark.parametrize("schedule", ["0 4 * * mon-sun", "0 4 * * 7", "0 4 * * 5#2", "0 0 4 * * *", "@every 1d"])
def test_what_kubernetes_refuses_has_no_times(schedule):
    with pytest.raises(ValueError):
        cron_times.of_kubernetes(schedule)
