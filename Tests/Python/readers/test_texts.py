"""Text files that their program writes."""

import json

import pytest

STATE = {"tick": 0, "devices": {"hidden-door": "k1", "lamp": "k2"}, "rooms": ["hall", "attic"]}


def state(**changes):
    return json.dumps({key: value for key, value in (STATE | changes).items() if value is not None})


def restore(machine, content):
    machine.run("rm -rf /srv/app; mkdir /srv/app; cat >/srv/app/file", content)
    return machine.read("folders", folders=["/srv/app"])


@pytest.mark.parametrize(
    ("first", "quiet", "restores"),
    [
        ("a\nb\n", "a\nb\nc\n", {"a\nb\nd\ne\n": None, "b\nd\ne\n": "1 lines", "": "2 lines"}),
        ("at=1\nname=a\n", "at=2\nname=a\n", {"name=a\nat=3": None, "at=3\nname=b\n": "1 lines"}),
        ("1\n", "2\n", {"3\n": "not seen"}),
        ("\0\na\n", "\0\na\nb\n", {"\0\na\nc\n": "not seen"}),
        (
            json.dumps(STATE, indent=1),
            state(tick=1),
            {
                state(tick=7, rooms=["cellar", "attic", "hall"]): None,
                state(tick=None): "1 lines",
                state(devices={"hidden-door": "k2", "lamp": "k1"}): "2 lines",
                state(devices=None): "4 lines",
                state()[:-1]: "8 lines",
            },
        ),
    ],
    ids=["appended", "rewritten", "nothing stays", "binary", "JSON"],
)
def test_what_stays_in_a_quiet_run_must_be_back(machine, first, quiet, restores):
    before = restore(machine, first)
    assert "hidden" not in json.dumps(before)
    machine.run("cat >/srv/app/file", quiet)
    running = machine.read("folders", folders=["/srv/app"])
    for content, lost in restores.items():
        assert before.lost_in(restore(machine, content), [running]) == ({"file /srv/app/file": [lost]} if lost else {})


def test_resting_files_take_no_room_from_a_live_one(machine):
    machine.run("cd /srv; seq 19000 | tee {a..j} >/dev/null; touch -d yesterday *; seq 50000 >live; seq 400000 >huge")
    found = machine.read("folders", folders=["/srv"])
    assert [name.removeprefix("file /srv/") for name in found if "lines" in found[name]] == [*"abcde", "live"]
