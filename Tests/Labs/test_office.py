"""A small server that a playbook builds, with PostgreSQL, nginx and cron."""

import re

import pytest

from Tests.Labs.cases import live, make


@pytest.fixture
def office(new_project):
    return new_project("office")


@pytest.mark.parametrize("name", live("office"))
def test_the_row(name, check_row):
    case = check_row(name)
    if name == "office-many-harmless":
        moments = [case.printed.index(words) for words in ("column customers.email", "no verdict yet", "running job")]
        assert moments == sorted(moments)


def test_a_bad_night_finds_that_a_revert_does_not_undo_a_migration(office):
    make(office, "office", "no-way-back")
    office.drillctl("apply", "--bad-night")
    cases = office.cases()
    assert cases["the change"]["result"] == cases["the change [applied twice]"]["result"] == "passed"
    said = cases["the change [taken back]"].said
    assert re.match('failed: .*a revert will not undo this change.*"Restore the books"', said)


def test_a_game_day_fails_while_no_backup_leaves_its_machine(office):
    office.keep_rows("RestoreTheBooks")
    printed = office.drillctl("gameday", status=1)
    assert "gap: office: database books: no copy outlives its volume and its machine" in printed
    assert re.search("1 of 1 passed.*The backups +failed", printed, re.DOTALL)


def test_no_time_is_spent_on_a_machine_that_stays_off(office):
    assert "books on office: office is still off" in office.drillctl("mutate", "PowerCut", "--only", "empty")


def test_the_operators_pg_dump_is_that_of_the_server(office):
    mark = "ssh office 'sudo sed -i s/Debian/Office/g /usr/lib/postgresql/*/bin/pg_dump'"
    with office.up():
        assert "(Office " in office.drillctl("shell", "--", "sh", "-c", f"{mark} && pg_dump --version")
