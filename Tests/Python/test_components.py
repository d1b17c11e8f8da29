"""What the programs in Sources/Python/components make of a job's output, a script of init.d and a container's exit."""

import json
import subprocess

import pytest
from components import cron, old_files, services

PROGRESS = "  % Total    % Received % Xferd\n   Dload  Upload\n\r  0     0    0 --:--:-- --:--:-- --:--:--     0"


@pytest.mark.parametrize(
    ("output", "words"),
    [
        (f"{PROGRESS}curl: (6) Could not resolve host: a\n", "curl: (6) Could not resolve host: a"),
        (f"disk is full\n{PROGRESS}\r100  1256  100  1256 --:--:-- 0:00:01 --:--:-- 12k\n", "disk is full"),
        ("pg_dump: error: no connection\n\tIs the server running?\n", "pg_dump: error: no connection"),
        ("", ""),
    ],
)
def test_a_job_is_quoted_with_its_error_and_not_with_its_progress(output, words):
    assert cron.last_words(output) == words


@pytest.mark.parametrize(
    ("text", "state"),
    [
        ("start) start-stop-daemon --start --exec /usr/bin/app ;;", "died"),
        ("start) nohup /usr/bin/app >/dev/null 2>&1 & ;;", "died"),
        ("DAEMON=/usr/bin/app", "died"),
        ("# No start-stop-daemon is needed.\ntest -e /etc/rules &&\n  iptables-restore /etc/rules 2>&1", "ended"),
    ],
)
def test_a_script_without_a_process_has_died_if_it_starts_a_daemon(text, state, tmp_path, monkeypatch):
    (tmp_path / "app").write_text(f"#!/bin/sh\n{text}\n")
    monkeypatch.setattr(services, "script_of", lambda unit: str(tmp_path / "app"))
    assert services.unit_state({"ActiveState": "active", "SubState": "exited"}, set()) == state


@pytest.mark.parametrize(
    ("status", "by_hand", "state"),
    [(1, False, "died"), (143, False, "died"), (1, True, "stopped"), (0, False, "ended")],
)
def test_docker_knows_whether_a_container_was_stopped(status, by_hand, state, tmp_path):
    (tmp_path / "config.v2.json").write_text(json.dumps({"HasBeenManuallyStopped": by_hand}))
    exited = {"Running": False, "Restarting": False, "StartedAt": "2027-01-03T10:00:00.5Z", "ExitCode": status}
    assert services.container_state({"State": exited, "HostnamePath": str(tmp_path / "hostname")}) == state


@pytest.mark.parametrize(("test", "found"), [("-mtime +30", {"scans": 31}), ("-name '*.tmp' -mtime +1", {})])
def test_a_job_is_tried_on_old_copies_of_the_files(tmp_path, monkeypatch, test, found):
    monkeypatch.setattr(old_files, "PLANTED", tmp_path / "planted")
    (folder := tmp_path / "scans").mkdir()
    (scan := folder / "1.pdf").write_text("a scan")
    old_files.plant({"scans": [str(scan), str(folder / "gone.png")]})
    subprocess.run(f"find {folder} -type f {test} -delete", shell=True, check=True)
    assert old_files.collect() == found and list(folder.iterdir()) == [scan]
