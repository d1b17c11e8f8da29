"""cron_times.py SCHEDULER SCHEDULE...: prints a JSON object with the times at which each schedule fires.

SCHEDULER is `cron` for Debian's cron, or `kubernetes` for a CronJob. The two read the same text differently, and no
library for Python agrees with either. A schedule that the scheduler refuses is left out.
Timetable.swift reads the answer, and timers.py gives the same for systemd.
"""

import contextlib
import json
import re
import sys
from collections.abc import Callable
from datetime import date, timedelta
from typing import NamedTuple

FIRST_DAY = date(2028, 1, 1)
DAYS = 3 * 365
NICKNAMES = {
    "@yearly": "0 0 1 1 *",
    "@annually": "0 0 1 1 *",
    "@monthly": "0 0 1 * *",
    "@weekly": "0 0 * * 0",
    "@daily": "0 0 * * *",
    "@midnight": "0 0 * * *",
    "@hourly": "0 * * * *",
}
SECONDS = {"ns": 1e-9, "us": 1e-6, "µs": 1e-6, "μs": 1e-6, "ms": 1e-3, "s": 1, "m": 60, "h": 3600}


class Scale(NamedTuple):
    """The values that a field may have."""

    low: int
    high: int
    names: tuple[str, ...] = ()

    def number(self, word: str) -> int:
        number = self.low + self.names.index(word.lower()) if word.lower() in self.names else int(word)
        if not self.low <= number <= self.high:
            raise ValueError(word)
        return number


MINUTES, HOURS, DATES = Scale(0, 59), Scale(0, 23), Scale(1, 31)
MONTHS = Scale(1, 12, tuple("jan feb mar apr may jun jul aug sep oct nov dec".split()))
WEEKDAYS = Scale(0, 6, tuple("sun mon tue wed thu fri sat".split()))


class Field(NamedTuple):
    values: set[int]
    # A day must match both its date and its weekday if one of the two has a star. Otherwise either is enough.
    has_star: bool


def cron_field(text: str, scale: Scale) -> Field:
    """Cron ignores whatever follows the last range of a list. A range that runs backwards is empty."""
    if scale is WEEKDAYS:
        days = cron_field(text, scale._replace(high=7))
        return Field({day % 7 for day in days.values}, days.has_star)
    values: set[int] = set()
    for part in text.split(","):
        found = re.match(r"(?:\*|(\w*)(?:-(\w*))?)(?:/(\w*))?", part, re.ASCII)
        assert found
        first, last, step = found.groups()
        if first is None:
            low, high = scale.low, scale.high
        elif last is not None:
            low, high = scale.number(first), scale.number(last)
        elif step is None:
            low = high = scale.number(first)
        else:
            raise ValueError(part)
        values.update(range(low, high + 1, 1 if step is None else int(step)))
        if found.end() < len(part):
            break
    return Field(values, text.startswith("*"))


def kubernetes_field(text: str, scale: Scale) -> Field:
    """Follows the library robfig/cron. There, `5/10` runs from 5 to the end, and `*/2` is no star."""
    values: set[int] = set()
    has_star = False
    for part in filter(None, text.split(",")):
        found = re.fullmatch(r"(?:[*?](?:-\w*)?|(\w+)(?:-(\w+))?)(?:/(\d+))?", part, re.ASCII)
        if not found:
            raise ValueError(part)
        first, last, step = found.groups()
        low = scale.number(first) if first else scale.low
        high = scale.number(last) if last else low if first and not step else scale.high
        if low > high:
            raise ValueError(part)
        values.update(range(low, high + 1, int(step or 1)))
        has_star |= not first and int(step or 1) == 1
    return Field(values, has_star)


def calendar(schedule: str, read: Callable[[str, Scale], Field]) -> dict[str, object]:
    """The days, counted from the first one, and the minutes since midnight."""
    texts = NICKNAMES.get(schedule, schedule).split()
    scales = MINUTES, HOURS, DATES, MONTHS, WEEKDAYS
    minutes, hours, dates, months, weekdays = (read(*pair) for pair in zip(texts, scales, strict=True))
    combine = all if dates.has_star or weekdays.has_star else any

    def fires_on(day: date) -> bool:
        return day.month in months.values and combine(
            [day.day in dates.values, day.isoweekday() % 7 in weekdays.values]
        )

    return {
        "days": [number for number in range(DAYS) if fires_on(FIRST_DAY + timedelta(days=number))],
        "minutes": sorted(60 * hour + minute for hour in hours.values for minute in minutes.values),
    }


def seconds(duration: str) -> int:
    """Reads a duration of Go, such as `1h30m`."""
    part = rf"(\d+\.?\d*|\.\d+)({'|'.join(SECONDS)})"
    if not re.fullmatch(rf"(?:{part})+", duration):
        raise ValueError(duration)
    return max(1, int(sum(float(number) * SECONDS[unit] for number, unit in re.findall(part, duration))))


def of_cron(schedule: str) -> dict[str, object]:
    return calendar(schedule, cron_field)


def of_kubernetes(schedule: str) -> dict[str, object]:
    """The time zone is left out, so that each day has 24 hours."""
    schedule = re.sub(r"^(CRON_)?TZ=\S+\s+", "", schedule)
    if schedule.startswith("@every "):
        return {"days": [], "minutes": [], "interval": seconds(schedule.removeprefix("@every "))}
    return calendar(schedule, kubernetes_field)


def main(scheduler: str, *schedules: str) -> None:
    timetable = {"cron": of_cron, "kubernetes": of_kubernetes}[scheduler]
    known = {}
    for schedule in schedules:
        with contextlib.suppress(ValueError):
            known[schedule] = timetable(schedule)
    print(json.dumps(known))


if __name__ == "__main__":
    main(*sys.argv[1:])
