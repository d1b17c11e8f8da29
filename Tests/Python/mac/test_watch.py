"""Saves on the Mac reach a command that runs in the VM."""

from simulated_mac import wait_for, wait_until, write

WATCHES = """exec python3 -c 'import time; print("watching", flush=True); time.sleep(120)' 2>/dev/null"""
# It packs a save only when the command in the VM has ended.
TAR_THAT_HANGS = """#!/bin/sh
case $2 in */save.tar)
    trap '' INT
    timeout 30 sh -c 'touch "$WORLD/hangs"; until [ -e "$WORLD/ended" ]; do sleep 0.1; done' || touch "$WORLD/gave-up"
esac
PATH=/usr/bin:/bin exec tar "$@"
"""


def test_each_kind_of_save_arrives_and_no_ignored_file(any_mac):
    mac = any_mac
    infra = mac.project("provision: [{git: {from: ../pages}}]")
    pages = mac.repository(infra.parent / "pages", {"page": "one", "old": ""})
    page = mac.copy_of(pages / "page")
    mac.in_vm(WATCHES)
    with mac.until_ctrl_c("watch", cwd=infra) as log:
        wait_for(log, "watching")
        saves = {pages / "page": "two", infra / "new/-a\nb": "new", infra / "drills/home/images/app.tar": "image"}
        write(infra, {".env": "secret"} | saves)
        for file, text in saves.items():
            wait_for(mac.copy_of(file), text)

        (pages / "old").unlink()
        write(pages, {"old/now a folder": ""})
        (pages / "link").symlink_to("page")
        (pages / "page").chmod(0o755)
        wait_until(lambda: page.stat().st_mode & 0o100 and page.with_name("link").is_symlink(), log.read_text)
        wait_for(mac.copy_of(pages / "old/now a folder"))

        # After `drillctl restore`, this is how a file is applied again.
        before = page.stat().st_mtime_ns
        (pages / "page").touch()
        wait_until(lambda: page.stat().st_mtime_ns != before, log.read_text)
        assert not mac.copy_of(infra / ".env").exists()
        write(pages, {"page": "saved at the last moment"})
    assert (pages / "page").read_text() == "saved at the last moment"
    assert not list(mac.home.rglob("*.from-vm"))


def test_a_save_that_cannot_be_sent_is_reported_and_sent_later(mac):
    mac.in_vm(WATCHES)
    with mac.until_ctrl_c("watch", cwd=mac.checkout) as log:
        wait_for(log, "watching")
        obstacle = mac.world / "vm/home/.recovery-drills/save"
        obstacle.touch()
        write(mac.checkout, {"Fixtures/a": "saved"})
        wait_for(log, "saves do not reach the VM; trying again: vm: error:")
        obstacle.unlink()
        wait_for(log, "saves reach the VM again")
        assert mac.copy_of(mac.checkout / "Fixtures/a").read_text() == "saved"


def test_ctrl_c_reaches_the_vm_while_a_save_hangs(mac):
    mac.in_vm("""trap 'touch "$WORLD/ended"; exit' INT\n""" + WATCHES.removeprefix("exec "))
    write(mac.world, {"bin/tar": TAR_THAT_HANGS})
    (mac.world / "bin/tar").chmod(0o755)
    with mac.until_ctrl_c("watch", cwd=mac.checkout) as log:
        wait_for(log, "watching")
        write(mac.checkout, {"Fixtures/a": "saved"})
        wait_for(mac.world / "hangs")
    assert not (mac.world / "gave-up").exists()
