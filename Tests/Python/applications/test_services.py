"""A service that cannot be asked, or cannot be started, is not taken for one that is gone or idle."""

import pytest
from components import services

STOPPED = {"ActiveState": "inactive", "SubState": "dead", "InactiveExitTimestampMonotonic": "1"}


@pytest.mark.parametrize(
    ("active", "unit_file", "has_died"),
    [
        ("inactive", "enabled", True),
        ("active", "disabled", True),
        ("inactive", "", True),
        ("inactive", "disabled", False),
    ],
)
def test_a_docker_that_does_not_answer_has_died_unless_it_is_retired(
    active, unit_file, has_died, monkeypatch, tmp_path
):
    programs = {
        "docker": "echo Cannot connect >&2; exit 1",
        "systemctl": f"echo ActiveState={active}; echo UnitFileState={unit_file}",
    }
    for name, script in programs.items():
        (tmp_path / name).write_text(f"#!/bin/sh\n{script}\n")
        (tmp_path / name).chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path))
    place = services.Place("box", 30)
    place.engines, place.has_systemd = ["docker"], True
    found = [[one["status"][key] for key in ("label", "state", "error")] for one in services.container_states(place, 0)]
    assert found == ([["box: docker", "died", "`docker ps` fails: Cannot connect"]] if has_died else [])


def test_a_unit_is_idle_only_while_its_socket_is_open():
    unit = STOPPED | {"TriggeredBy": "docker.socket"}
    assert services.unit_state(unit, {"docker.socket"}) == "idle"
    assert services.unit_state(unit, set()) == "stopped"
