"""A project travels with its clones, and with no other repository."""

import shutil

from simulated_mac import write


def test_clones_go_without_their_ignored_files_and_what_is_written_there_comes_back(mac):
    infra = mac.project("provision: [{git: {from: ../pages}}, {git: {from: ~/src/shop}}, {git: {from: drills}}]")
    pages = mac.repository(infra.parent / "pages", {"page": "", ".gitignore": "evidence\n", "evidence/a": ""})
    shop = mac.repository(mac.home / "src/shop", {"chart": "chart\n"})
    other = mac.repository(infra.parent / "other", {"file": ""})
    write(pages, {"page": "edited\n"})
    mac.in_vm("cat ../pages/page ~/src/shop/chart; echo written >~/src/shop/workflow")
    assert mac.run(mac.drillctl, "run", cwd=infra).stdout == "edited\nchart\n"
    assert (shop / "workflow").read_text() == "written\n"
    assert not mac.copy_of(pages / "evidence").exists()
    assert not mac.copy_of(other).exists()

    shutil.rmtree(pages)
    shutil.rmtree(shop)
    mac.in_vm("[ ! -e ../pages ] && [ ! -e ~/src/shop ]")
    mac.run(mac.drillctl, "run", cwd=infra)


def test_a_clone_brings_the_project_that_its_base_names(mac):
    infra, other = mac.project("provision: [{git: {from: ../pages}}]"), mac.project(name="other")
    write(infra, {"evidence/chain.jsonl": "one\n"})
    pages = mac.repository(infra.parent / "pages", {".gate/project.yml": "project: '../infra'\n"})
    write(pages, {".gate/project.yml": "project: ../other\n"})
    mac.in_vm("pwd; echo two >>../infra/evidence/chain.jsonl")
    assert mac.run(mac.drillctl, "run", cwd=pages).stdout == f"{pages}\n"
    assert (infra / "evidence/chain.jsonl").read_text() == "one\ntwo\n"
    assert mac.calls("sudo")[-1].endswith(f"routes.py {infra}")
    assert not mac.copy_of(other).exists()


def test_a_clone_brings_its_project_before_the_link_is_committed(mac):
    infra = mac.project("provision: [{git: {from: ../pages}}]")
    pages = mac.repository(infra.parent / "pages", {"page": ""})
    write(pages, {".gate/project.yml": "project: '../infra'\n"})
    mac.in_vm("ls -d ../infra/drills")
    assert mac.run(mac.drillctl, "run", cwd=pages).stdout == "../infra/drills\n"


def test_a_manifest_cannot_name_the_home_folder(mac):
    infra = mac.project("provision: [{git: {from: ../..}}]")
    mac.git(mac.home, "init")
    assert "contains your home folder" in mac.run(mac.drillctl, "run", cwd=infra, status=2).stderr
    assert not mac.copy_of(mac.home / ".gitconfig").exists()


def test_a_broken_manifest_is_left_to_drillctl(mac):
    write(mac.checkout, {"Fixtures/b/profile.yml": "provision: [", "Fixtures/c/profile.yml": "provision: [{git: 1}]"})
    mac.in_vm("echo ran")
    assert mac.run(mac.drillctl, "validate").stdout == "ran\n"


def test_a_gitops_project_brings_its_repositories_and_images(mac):
    infra = mac.project("gitops: {repositories: {'https://git.test/a/infra': ., 'https://git.test/a/tools': ../tools}}")
    mac.repository(infra.parent / "tools", {"chart": "chart\n"})
    write(infra, {"drills/home/images/app.tar": "image\n", "backup.tar": ""})
    mac.in_vm("cat ../tools/chart drills/home/images/app.tar; [ ! -e backup.tar ]")
    assert mac.run(mac.drillctl, "up", cwd=infra).stdout == "chart\nimage\n"


def test_init_sees_only_the_siblings_that_argo_cd_names(mac):
    apps = "apiVersion: argoproj.io/v1alpha1\ngit: https://git.test/acme\napps: [tools, cache]\n"
    factory = mac.repository(mac.home / "src/factory", {"apps.yaml": apps})
    for name, server in ("tools", "git@git.test:"), ("diary", "https://git.test/"), ("cache", "https://other.test/"):
        sibling = mac.repository(factory.parent / name, {"file": ""})
        mac.git(sibling, "remote", "add", "origin", f"{server}acme/{name}.git")
    mac.in_vm("ls ..")
    result = mac.run(mac.drillctl, "init", cwd=factory)
    assert result.stdout.split() == ["factory", "tools"]
    assert f"copying {factory.parent}/tools to the VM" in result.stderr


def test_drill_gate_sees_the_repository_that_it_is_to_judge(mac):
    mac.run("make", "install", "PREFIX=~/tools")
    mac.repository(mac.checkout.parent / "ci", {"file": "judged\n"})
    mac.in_vm('echo "$1"; cat "$3/file"')
    assert mac.run(mac.home / "tools/bin/drill-gate", "--repository", "../ci").stdout == "gate\njudged\n"
