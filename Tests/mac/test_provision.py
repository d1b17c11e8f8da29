"""The set-up of a new VM, on a read-only system with an /etc and an /opt of its own, and without a network."""

import subprocess

from simulated_mac import DEADLINE, REPOSITORY, write


def provision(folder, apt_fails_for):
    programs = dict.fromkeys(["cloud-init", "systemctl", "getent", "loginctl", "runuser", "id"], "")
    programs["apt-get"] = f'case " $* " in *" {apt_fails_for} "*) exit 100 ;; esac'
    programs["bash"] = 'echo "ran ${1##*/}"'
    for name, text in programs.items():
        write(folder / "bin", {name: f"#!/bin/sh\n{text}\n"})
        (folder / "bin" / name).chmod(0o755)
    write(folder / "etc", {"os-release": "VERSION_CODENAME=bookworm\n", "hosts": ""})
    system = ["bwrap", "--unshare-all", "--ro-bind", "/", "/", "--dev", "/dev", "--tmpfs", "/opt"]
    system += ["--bind", folder / "etc", "/etc", "--dir", "/etc/udev/rules.d", "--dir", "/etc/profile.d"]
    return subprocess.run(
        [*system, "/bin/bash", REPOSITORY / "Scripts/mac/guest/provision.sh", "192.0.2.53"],
        env={"PATH": f"{folder}/bin:/usr/bin:/bin", "SUDO_USER": "operator"},
        capture_output=True,
        text=True,
        timeout=DEADLINE,
    )


def test_a_dead_source_of_packages_does_not_stop_it(tmp_path):
    result = provision(tmp_path, apt_fails_for="update")
    assert (result.returncode, result.stdout) == (0, "ran install-swift.sh\n"), result.stderr
    assert "going on with the others" in result.stderr


def test_a_missing_package_stops_it(tmp_path):
    result = provision(tmp_path, apt_fails_for="install")
    assert (result.returncode, result.stdout) == (1, "")
    assert "apt could not install them" in result.stderr
