"""The set-up of a new VM."""

import pytest
from simulated_mac import REPOSITORY, write


def provision(isolation, apt_fails_for, features="fp asimd"):
    folder = isolation.folder / "bin"
    programs = dict.fromkeys(["cloud-init", "systemctl", "getent", "loginctl", "runuser", "id", "update-grub"], "")
    programs["apt-get"] = f'case " $* " in *" {apt_fails_for} "*) exit 100 ;; esac'
    programs["bash"] = 'echo "ran ${1##*/}"'
    programs["modprobe"] = 'echo "$*" >>loaded'
    programs["grep"] = f'[ "$3" = /proc/cpuinfo ] || exec /bin/grep "$@"; echo {features} | /bin/grep "$1" "$2"'
    for name, text in programs.items():
        write(folder, {name: f"#!/bin/sh\n{text}\n"})
        (folder / name).chmod(0o755)
    isolation.run("cd /etc; echo VERSION_CODENAME=bookworm >os-release; mkdir -p udev/rules.d profile.d modules-load.d")
    isolation.variables |= {"PATH": f"{folder}:/usr/bin", "SUDO_USER": "operator"}
    return isolation.call(f"/bin/bash '{REPOSITORY}/Sources/Mac/guest/provision.sh' 192.0.2.53")


def test_the_module_for_k3s_is_loaded_now_and_at_each_boot(isolation):
    provision(isolation, apt_fails_for="nothing").check_returncode()
    assert isolation.run("cat loaded /etc/modules-load.d/*.conf") == "br_netfilter\n" * 2


@pytest.mark.parametrize(("features", "is_wrong"), [("fp sve2 svebf16", True), ("fp sve sve2", False), ("fp", False)])
def test_sve2_without_sve_is_switched_off(isolation, features, is_wrong):
    provision(isolation, apt_fails_for="nothing", features=features).check_returncode()
    found = isolation.call("grep -r arm64.nosve /etc/default/grub.d && ls /run/recovery-drills-restart")
    assert (found.returncode == 0) == is_wrong


def test_only_a_vm_that_was_not_running_is_restarted_for_its_kernel(any_mac):
    any_mac.run("touch", "/run/recovery-drills-restart")
    assert "restarting the VM" in any_mac.run("make", "drill").stderr
    any_mac.run("make", "drill")
    assert len(any_mac.calls(f"{any_mac.manager} stop")) == 1


def test_a_dead_source_of_packages_does_not_stop_it(isolation):
    result = provision(isolation, apt_fails_for="update")
    assert (result.returncode, result.stdout) == (0, "ran install-swift.sh\n"), result.stderr
    assert "going on with the others" in result.stderr


def test_a_missing_package_stops_it(isolation):
    result = provision(isolation, apt_fails_for="install")
    assert (result.returncode, result.stdout) == (1, "")
    assert "apt could not install them" in result.stderr
