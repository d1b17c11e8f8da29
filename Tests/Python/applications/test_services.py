"""A service that cannot be asked, or cannot be started, is not taken for one that is gone or idle."""

from components import services

STOPPED = {"ActiveState": "inactive", "SubState": "dead", "InactiveExitTimestampMonotonic": "1"}


def test_a_docker_that_does_not_answer_has_died(monkeypatch, tmp_path):
    (tmp_path / "docker").write_text("#!/bin/sh\necho Cannot connect >&2; exit 1\n")
    (tmp_path / "docker").chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path))
    place = services.Place("box", 30)
    place.engines = ["docker"]
    ((label, state, error),) = (
        [one["status"][key] for key in ("label", "state", "error")] for one in services.container_states(place, 0)
    )
    assert (label, state, error) == ("box: docker", "died", "`docker ps` fails: Cannot connect")


def test_a_unit_is_idle_only_while_its_socket_is_open():
    unit = STOPPED | {"TriggeredBy": "docker.socket"}
    assert services.unit_state(unit, {"docker.socket"}) == "idle"
    assert services.unit_state(unit, set()) == "stopped"
