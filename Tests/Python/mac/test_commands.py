"""A command's way through the VM. Every path of the simulated Mac has spaces."""

import os
import plistlib
import pty
import re
import signal

import pytest
from simulated_mac import DEADLINE, REPOSITORY, wait_for, write

LEAVES_EVIDENCE = """
run=evidence/$RUNS; mkdir -p "$run"; echo verdict >"$run/verdict.json"
echo "$RUNS" >>evidence/chain.jsonl; ln -sfn "$RUNS" evidence/latest
"""
RUNS_UNTIL_CTRL_C = """
exec python3 -c '
import os, pathlib, signal, sys
signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGINT])
pathlib.Path(os.environ["WORLD"], "began").touch()
assert signal.sigtimedwait([signal.SIGINT], 60)
os.makedirs("evidence", exist_ok=True)
pathlib.Path("evidence/cut-off").touch()
print("torn down")
sys.exit(130)'
"""


def test_the_first_run_makes_the_vm_and_later_ones_use_it(any_mac):
    mac = any_mac
    mac.in_vm(LEAVES_EVIDENCE + 'echo "$1 in $PWD"')
    assert mac.run("make", "drill", "RUNS=one").stdout == f"drill in {mac.checkout}\n"
    made = {
        "limactl": [
            "limactl create --tty=false --name recovery-drills --cpus 4 --memory 8 --disk 60 "
            f'--set .nestedVirtualization = true | .dns = ["9.9.9.9"] {mac.checkout}/Sources/Mac/lima.yaml',
            "limactl start --tty=false recovery-drills",
        ],
        "multipass": [
            "multipass launch --name recovery-drills --cpus 4 --memory 8G --disk 60G --timeout 900 "
            "https://cloud.debian.org/images/cloud/bookworm/latest/debian-12-generic-arm64.qcow2"
        ],
    }[mac.manager]
    making = [f"{mac.manager} {verb}" for verb in ("create", "launch", "start")]
    assert mac.calls(*making) == made

    source = mac.copy_of(mac.checkout / "Sources/a.swift")
    os.utime(source, (1, 1))
    assert mac.run("make", "drill", "RUNS=two").stderr == ""
    assert mac.calls(*making) == made
    assert source.stat().st_mtime == 1, "an unchanged file would be compiled again"

    guest = mac.world / "vm/home/.recovery-drills/guest"
    routes = f"sudo python3 -B {guest}/routes.py {mac.checkout}"
    assert mac.calls("sudo") == [f"sudo bash {guest}/provision.sh 9.9.9.9", routes, routes]
    assert len(mac.calls("caffeinate")) == 2
    evidence = mac.checkout / "evidence"
    assert (evidence / "chain.jsonl").read_text() == "one\ntwo\n"
    assert os.readlink(evidence / "latest") == "two"
    assert [file.name for file in (evidence / "one").iterdir()] == ["verdict.json"]
    assert mac.git(mac.checkout, "status", "--porcelain") == ""
    assert not list((mac.world / "tmp").iterdir())
    assert {file.name for file in (mac.world / "vm/home").iterdir()} == {".recovery-drills", ".ssh"}


def test_a_failing_drill_in_a_stopped_vm_keeps_its_status_and_its_evidence(any_mac):
    mac = any_mac
    write(mac.world, {"vm/state": "Stopped"})
    mac.in_vm(LEAVES_EVIDENCE + "echo failed; echo why >&2; exit 1")
    result = mac.run(mac.drillctl, "run", RUNS="one", status=1)
    assert result.stdout == "failed\n"
    assert result.stderr.endswith("why\n")
    assert (mac.checkout / "evidence/one/verdict.json").exists()
    assert len(mac.calls(f"{mac.manager} start")) == 1
    assert mac.calls("setup.sh") == ["setup.sh --installed --provider=containers --downloads"]


def test_a_stopped_vm_gets_the_size_that_is_asked_for_and_keeps_it(any_mac):
    mac = any_mac
    write(mac.world / "vm", {"state": "Stopped", "cpus": "4", "memory": "8"})
    errors = mac.run("make", "drill", "DRILL_VM_MEMORY=14", DRILL_VM_CPUS="6").stderr
    assert "changing the memory of the VM recovery-drills from 8 to DRILL_VM_MEMORY=14" in errors
    assert mac.run("make", "drill", DRILL_VM_MEMORY="14", DRILL_VM_CPUS="6").stderr == ""
    write(mac.world / "vm", {"state": "Stopped"})
    mac.run("make", "drill")
    assert [(mac.world / "vm" / setting).read_text() for setting in ("cpus", "memory")] == ["6\n", "14\n"]


def test_a_running_vm_of_another_size_is_left_alone_and_runs_nothing(any_mac):
    mac = any_mac
    write(mac.world / "vm", {"state": "Running", "cpus": "4", "memory": "8"})
    mac.in_vm("echo ran")
    result = mac.run(mac.drillctl, "run", DRILL_VM_MEMORY="14", status=2)
    assert "DRILL_VM_MEMORY=14, but the VM recovery-drills has 8," in result.stderr
    assert f"run `{mac.manager} stop recovery-drills`" in result.stderr
    assert result.stdout == ""


def test_ctrl_c_reaches_the_drill_and_waits_for_its_teardown(any_mac):
    mac = any_mac
    mac.in_vm(RUNS_UNTIL_CTRL_C)
    with mac.start("make", "drill") as make:
        wait_for(mac.world / "began")
        os.killpg(make.pid, signal.SIGINT)
        assert make.wait(DEADLINE) == -signal.SIGINT
        assert (mac.checkout / "evidence/cut-off").exists()
        assert make.stdout.read() == "torn down\n"


def test_at_a_terminal_the_command_can_read_it_and_gets_ctrl_c(mac):
    mac.in_vm('read -r line </dev/tty; [ -t 0 ] && [ "$line" = typed ] || exit 1' + RUNS_UNTIL_CTRL_C)
    keyboard, terminal = pty.openpty()
    streams = dict.fromkeys(["stdin", "stdout", "stderr"], terminal)
    # The first terminal that the leader of a session opens becomes its own.
    with mac.start("sh", "-c", 'exec "$0" run </dev/stdin', mac.drillctl, streams=streams) as drillctl:
        os.write(keyboard, b"typed\n")
        wait_for(mac.world / "began")
        os.write(keyboard, b"\x03")
        assert drillctl.wait(DEADLINE) == -signal.SIGINT
    assert (mac.checkout / "evidence/cut-off").exists()
    os.close(keyboard)
    os.close(terminal)


def test_launchds_job_runs_the_game_day_and_stops_it_cleanly(mac):
    job = plistlib.loads((REPOSITORY / "Scripts/gameday/recovery-gameday.plist").read_bytes())
    (mac.home / "recovery-drills").symlink_to(mac.checkout)
    mac.in_vm('echo "drillctl $*"' + RUNS_UNTIL_CTRL_C)
    with mac.start("sh", "-c", job["ProgramArguments"][-1], cwd="/") as gameday:
        wait_for(mac.world / "began")
        gameday.terminate()
        assert gameday.wait(DEADLINE) == 143
    assert (mac.checkout / "evidence/cut-off").exists()
    assert (mac.checkout / "evidence/gameday.log").read_text().endswith("drillctl gameday --bad-night\ntorn down\n")


@pytest.mark.parametrize(("status", "words"), [(0, "has passed"), (1, "has not passed")])
def test_launchds_job_ends_with_a_notification(mac, status, words):
    job = plistlib.loads((REPOSITORY / "Scripts/gameday/recovery-gameday.plist").read_bytes())
    (mac.home / "recovery-drills").symlink_to(mac.checkout)
    mac.in_vm(f"exit {status}")
    mac.run("sh", "-c", job["ProgramArguments"][-1], cwd="/", status=status)
    (call,) = mac.calls("osascript")
    assert f'display notification "The game day {words}.' in call


def test_a_second_command_runs_beside_a_drill_that_writes_evidence(mac):
    mac.in_vm(
        'mkdir evidence; echo begun >evidence/chain.jsonl; trap "echo ended >>evidence/chain.jsonl" EXIT\n'
        + RUNS_UNTIL_CTRL_C.replace("exec ", "")
    )
    with mac.start(mac.drillctl, "run") as first:
        wait_for(mac.world / "began")
        write(mac.checkout, {"Sources/a.swift": "edited"})
        mac.in_vm("cat evidence/chain.jsonl")
        assert mac.run(mac.drillctl, "list").stdout == "begun\n"
        assert mac.calls("make") == ["make build"], "a build would wait for the drill"
        first.send_signal(signal.SIGINT)
        assert first.wait(DEADLINE) == -signal.SIGINT
    assert (mac.checkout / "evidence/chain.jsonl").read_text() == "begun\nended\n"


def test_only_the_drills_settings_arrive_and_arrive_unchanged(mac):
    write(mac.home, {"key": "private"})
    mac.in_vm(
        'printf "%s\\n" "$FILTER" "$CASES" "$DRILL_PROFILE" "$VAULT_TOKEN$DRILL_CACHE"; '
        'stat -c %a "$DRILL_KEY"; cat "$DRILL_KEY"; exit 1'
    )
    result = mac.run(
        *("make", "drill", "FILTER=(A|B)$$", f"DRILL_KEY={mac.home}/key"),
        CASES='pi1, it\'s "down"; *',
        DRILL_PROFILE="cluster",
        DRILL_CACHE="/Volumes/cache",
        VAULT_TOKEN="hvs.prod",
        status=2,
    )
    assert result.stdout.splitlines() == ["(A|B)$", 'pi1, it\'s "down"; *', "cluster", "", "600", "private"]
    assert not list((mac.world / "vm/home/.recovery-drills/jobs").iterdir())


@pytest.mark.parametrize(
    ("chip", "macos", "nested"),
    [
        ("Apple M3", "26.0.1", "true"),
        ("Apple M2 Max", "15.5", "false"),
        ("Apple M4", "14.7", "false"),
        ("Intel(R) Core(TM) i9-9880H CPU @ 2.30GHz", "15.5", "false"),
    ],
)
def test_nested_virtualisation_is_asked_for_only_where_it_exists(mac, chip, macos, nested):
    write(mac.world, {"unreachable-for": "prepare"})
    mac.run("make", "test", CHIP=chip, MACOS=macos, status=2)
    assert f".nestedVirtualization = {nested} " in mac.calls("limactl create")[0]


@pytest.mark.parametrize(
    ("variables", "message"),
    [
        ({"DRILL_VM": "vagrant"}, "neither lima nor multipass"),
        ({"DRILL_VM_MEMORY": "8GB"}, "DRILL_VM_MEMORY='8GB' is not a whole number"),
        ({"DRILL_VM_DNS": "dns.example"}, "is not an IPv4 address"),
        ({"DRILL_EVIDENCE": "../evidence"}, "its evidence would stay in the VM"),
        ({"DRILL_KEY": "no key"}, "not a file that you can read"),
        ({"DRILL_ROOT": "../.."}, "is not in a git repository"),
    ],
)
def test_a_wrong_setting_is_named_before_a_vm_is_made(mac, variables, message):
    assert message in mac.run(mac.drillctl, "run", status=2, **variables).stderr
    assert mac.calls("limactl") == []


def test_a_repository_of_the_whole_home_folder_is_refused(mac):
    mac.git(mac.home, "init")
    assert "contains your home folder" in mac.run(mac.drillctl, "run", cwd=mac.home, status=2).stderr


def test_a_project_below_the_top_of_its_repository_is_refused(mac):
    write(mac.checkout, {"a/drills/home/profile.yml": ""})
    errors = mac.run(mac.drillctl, "run", cwd=mac.checkout / "a/drills/home", status=2).stderr
    assert f"the project {mac.checkout}/a is not at the top" in errors


@pytest.mark.parametrize(
    ("files", "variables", "message"),
    [
        ({"vm/state": "Broken"}, {}, "could not start the VM recovery-drills, which was Broken"),
        ({"mounts": "/Users/ann\n"}, {}, "folders of the Mac are mounted at /Users/ann"),
        ({}, {"VM_ENV": "SSH_AUTH_SOCK=/nowhere"}, "ssh agent is forwarded"),
        ({"sudo-fails-for": "provision.sh"}, {}, "could not be set up"),
        ({"sudo-fails-for": "routes.py"}, {}, "the step 'stage' failed"),
    ],
)
def test_nothing_runs_in_a_vm_that_is_not_fit(mac, files, variables, message):
    write(mac.world, files)
    mac.in_vm("echo ran")
    result = mac.run(mac.drillctl, "run", status=2, **variables)
    assert message in result.stderr
    assert result.stdout == ""
    assert not list(mac.home.glob("Library/Caches/*/*")), "the lock is left"


def test_help_and_down_make_no_vm(mac):
    (mac.checkout / "Makefile").write_text((REPOSITORY / "Makefile").read_text())
    assert "make drill " in mac.run("make").stdout
    assert "there is no VM" in mac.run("make", "down", DRILL_VM="").stderr
    assert not (mac.world / "vm/state").exists()


def test_every_target_of_the_makefile_is_handed_over(mac):
    targets = sorted(set(re.findall(r"^([a-z-]+):.*## ", (REPOSITORY / "Makefile").read_text(), re.M)) - {"help"})
    result = mac.run("make", "--dry-run", *targets, cwd=REPOSITORY)
    assert [line for line in result.stdout.splitlines() if line != ":"] == [
        f"Sources/Mac/make.sh '' {' '.join(targets)}"
    ]
    assert result.stderr == ""
