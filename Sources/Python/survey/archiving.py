"""Finds out whether the WAL of a PostgreSQL primary reaches an archive."""

import json
import re
import time
from collections.abc import Callable

from place import Json, Place

STATE = """(SELECT json_build_object(
    'isOn', current_setting('archive_mode') <> 'off', 'command', current_setting('archive_command'),
    'library', current_setting('archive_library', true), 'failures', failed_count, 'segment', last_archived_wal,
    'works', last_archived_time > coalesce(last_failed_time, '-infinity')) FROM pg_stat_archiver)"""
# Nothing is switched unless something was written.
SWITCH = "SELECT pg_create_restore_point('drill') IS NULL; SELECT pg_walfile_name(pg_switch_wal() - 1)"
IS_WAITING = "(pg_stat_file('pg_wal/archive_status/{}.ready', true)).size IS NOT NULL"
# The server tries a segment so often before it pauses for a minute.
TRIES = 3
SECONDS = 20


def describe(place: Place, state: Json, ask: Callable[[str], str]) -> dict[str, str]:
    """For a server's `about`. The first survey only looks; a later one has a new segment archived."""
    if place.is_first:
        return first_look(state)
    if not any({"archives", "may archive"} & item["about"].keys() for item in place.earlier.values()):
        return {}
    if why := obstacle(state):
        return {"archiving is off": why}
    segment = ask(SWITCH).split()[-1]
    end = time.monotonic() + SECONDS
    while time.monotonic() < end:
        is_waiting, now = json.loads(ask(f"SELECT json_build_array({IS_WAITING.format(segment)}, {STATE})"))
        if not is_waiting:
            return {"archives": "yes", "segment": segment}
        if now["failures"] >= state["failures"] + TRIES:
            return {"archiving fails": "its archive_command fails"}
        time.sleep(0.2)
    return {"archiving fails": f"a new segment was not archived within {SECONDS} s"}


def first_look(state: Json) -> dict[str, str]:
    """It must not switch the segment, since that would save writes that the case could otherwise lose."""
    if obstacle(state):
        return {}
    if state["works"]:
        return {"archives": "yes", "segment": state["segment"]}
    if state["failures"]:
        return {"archiving fails": "its archive_command fails"}
    # No segment has been filled yet, or an unclean stop has cleared pg_stat_archiver.
    return {"may archive": "yes"}


def obstacle(state: Json) -> str | None:
    if not state["isOn"]:
        return "its archive_mode is off"
    if state["library"] or re.search("%[pf]", state["command"].partition(" #")[0]):
        return None
    return "its archive_command does not take the segment"
