"""Real backups go to the VM for one command."""

import os

from simulated_mac import write

MANIFEST = "drills: {Restore: {cases: [{realBackups: {shop: {newest: '*/shop-*.dump'}}}]}}\n"
LOOK = 'cd "$(git config drills.backups)" && find . ! -type d -printf "%P %Ts\\n" && git config drills.backupOutput'


def test_only_the_newest_match_goes_with_its_time_and_does_not_stay(mac):
    backups = mac.home / "my backups"
    write(mac.checkout, {"Fixtures/db/profile.yml": MANIFEST})
    write(backups, dict.fromkeys(["pg/shop-1.dump", "pg/shop-2.dump", "pg/other.dump", "pg/x/shop-3.dump"], "marker"))
    write(mac.home, {"private/shop-4.dump": "marker"})
    (backups / "linked").symlink_to(mac.home / "private")
    (backups / "pg/shop-5.dump").symlink_to(mac.home / "private/shop-4.dump")
    os.utime(backups / "pg/shop-1.dump", (2000, 2000))
    os.utime(backups / "pg/shop-2.dump", (1000, 1000))
    mac.git(mac.checkout, "config", "drills.backups", str(backups))

    mac.in_vm(LOOK)
    assert mac.run(mac.drillctl, "run").stdout == "pg/shop-1.dump 2000\nfalse\n"
    assert list((mac.world / "vm").rglob("*.dump")) == []

    write(mac.checkout, {"Fixtures/db/profile.yml": MANIFEST.replace("shop-", "missing-")})
    assert mac.run(mac.drillctl, "run").stdout == "false\n"
    mac.in_vm("git config drills.backups || echo none")
    assert mac.run(mac.drillctl, "list").stdout == "none\n"


def test_a_folder_above_the_repository_is_refused(mac):
    mac.git(mac.checkout, "config", "drills.backups", "~")
    assert "is above the repository" in mac.run(mac.drillctl, "run", status=2).stderr
