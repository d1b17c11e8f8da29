"""`apply --after` gets real backups in the VM, also a repository of restic or Borg."""

import os

from simulated_mac import write

MANIFEST = "drills: {Restore: {cases: [{realBackups: {restic: {newest: 'restic-*'}}}]}}\n"
LOOK = 'if folder=$(git config drills.backups); then find "$folder" -type f -printf "%P %Ts\\n" | sort; fi'


def test_the_folder_with_the_newest_file_goes_and_does_not_stay(mac):
    backups = mac.home / "my backups"
    times = {"restic-a/config": 1000, "restic-a/data/1.pack": 3000, "restic-b/config": 2000, "restic-c/config": 4000}
    write(mac.checkout, {"Fixtures/db/profile.yml": MANIFEST})
    write(backups, dict.fromkeys(times, "marker"))
    for name, time in times.items():
        os.utime(backups / name, (time, time))
    os.mkfifo(backups / "restic-c/pipe")
    mac.git(mac.checkout, "config", "drills.backups", str(backups))

    mac.in_vm(LOOK)
    for options in (["--after", "Restore"], ["--base", "HEAD", "--after=Restore"]):
        assert mac.run(mac.drillctl, "apply", *options).stdout == "restic-a/config 1000\nrestic-a/data/1.pack 3000\n"
    assert list((mac.world / "vm").rglob("1.pack")) == []
    assert mac.run(mac.drillctl, "apply").stdout == ""
