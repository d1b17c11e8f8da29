"""Which files go to the VM, and which come back."""

import shutil

from simulated_mac import DEADLINE, wait_for, write

LISTS_FILES = "find . -path ./.git -prune -o ! -type d -printf '%P\\0' | LC_ALL=C sort -z\n"


def infrastructure(mac):
    files = {"RECOVERY_MAP.md": "map\n", "drills/home/profile.yml": "schema: 4\n", ".gitignore": ".env\nsecrets/\n"}
    return mac.repository(mac.home / "my infra", files)


def test_a_users_repository_arrives_with_its_history_and_without_its_secrets(mac):
    mac.run("make", "install", "PREFIX=~/my tools")
    assert mac.calls("limactl") == []
    infra = infrastructure(mac)
    mac.git(infra, "remote", "add", "origin", "https://ann:hunter2@git.example.org/infra")
    mac.git(infra, "tag", "--annotate", "--message", "one", "v1")
    write(infra, {".env": "hunter2"})
    mac.git(infra, "stash", "--all")
    stashed = mac.git(infra, "rev-parse", "stash^3:.env").strip()
    role = mac.repository(infra / "roles/web", {"main.yml": "", ".gitignore": "*.key\n"})
    odd = ["-dash", "back\\slash", "new\nline", "ü x"]
    write(infra, dict.fromkeys([".env", "secrets/token", role / "tls.key"], "hunter2") | dict.fromkeys(odd, ""))
    (infra / "link").symlink_to(".env")
    (infra / "-dash").chmod(0o755)

    mac.in_vm('printf "%s\\0" "$PWD" "$@" "$(cat)"; cd ..\n' + LISTS_FILES)
    arguments = ["run", "--case", "it's $HOME; *", ""]
    result = mac.run(mac.home / "my tools/bin/drillctl", *arguments, cwd=infra / "drills", given="typed")
    files = [
        ".gitignore",
        "RECOVERY_MAP.md",
        "drills/home/profile.yml",
        "link",
        "roles/web/.gitignore",
        "roles/web/main.yml",
    ]
    assert result.stdout.split("\0")[:-1] == [f"{infra}/drills", *arguments, "typed", *sorted(files + odd)]
    copy = mac.copy_of(infra)
    assert (copy / "-dash").stat().st_mode & 0o100
    assert mac.git(copy, "log", "--decorate") == mac.git(infra, "log", "--decorate")
    assert stashed not in mac.git(copy, "cat-file", "--batch-all-objects", "--batch-check")
    assert "hunter2" not in mac.git(copy, "config", "--list")
    assert mac.calls("make") == ["make install"]


def test_the_copy_follows_edits_and_commits_and_is_as_clean_as_the_original(mac):
    checkout, copy = mac.checkout, mac.copy_of(mac.checkout)
    mac.repository(checkout / "module", {"file": ""})
    mac.git(checkout, "add", "module")
    mac.git(checkout, "commit", "--message", "second")
    mac.run(mac.drillctl, "explain")
    assert mac.git(copy, "status", "--porcelain") == ""

    (checkout / "Fixtures/a").unlink()
    write(checkout, {"Fixtures/a/b": "", "Sources/a.swift": "edited"})
    mac.git(checkout, "commit", "--all", "--message", "third")
    mac.git(checkout, "checkout", "--detach")
    mac.git(checkout, "branch", "--move", "main", "main/old")
    (checkout / "RECOVERY_MAP.md").unlink()
    write(checkout, {"module/file": "edited"})
    mac.run(mac.drillctl, "explain")
    assert mac.git(copy, "log", "--decorate") == mac.git(checkout, "log", "--decorate")
    status = mac.git(copy, "status", "--porcelain").splitlines()
    assert status == [" D RECOVERY_MAP.md", "D  module", "?? Fixtures/", "?? module/"]
    assert mac.calls("make") == ["make build"] * 2


def test_what_a_command_writes_comes_back_but_never_over_an_edit(mac):
    infra = infrastructure(mac)
    write(infra, {".env": "mine"})
    mac.in_vm("""
        touch "$WORLD/began"; read -r
        for file in RECOVERY_MAP.md drills/home/profile.yml drills/home/tools.lock .env; do echo written >$file; done
        rm .gitignore""")
    with mac.start(mac.drillctl, "map", "update", cwd=infra) as drillctl:
        wait_for(mac.world / "began")
        write(infra, {"RECOVERY_MAP.md": "edited meanwhile", "RECOVERY_MAP.md.from-vm": "older"})
        _, errors = drillctl.communicate("\n", timeout=DEADLINE)
    assert drillctl.returncode == 2
    assert f"command's version is {infra}/RECOVERY_MAP.md.from-vm-2" in errors
    expected = {
        "RECOVERY_MAP.md": "edited meanwhile",
        "RECOVERY_MAP.md.from-vm": "older",
        "RECOVERY_MAP.md.from-vm-2": "written\n",
        "drills/home/profile.yml": "written\n",
        "drills/home/tools.lock": "written\n",
        ".env": "mine",
        ".env.from-vm": "written\n",
        ".gitignore": ".env\nsecrets/\n",
    }
    assert {name: (infra / name).read_text() for name in expected} == expected

    mac.git(infra, "checkout", "drills")
    mac.in_vm("cat RECOVERY_MAP.md drills/home/profile.yml")
    assert mac.run(mac.drillctl, "map", "check", cwd=infra).stdout == "edited meanwhileschema: 4\n"
    assert mac.calls("make") == ["make install"]


def test_evidence_and_the_chosen_profile_are_the_macs_although_git_ignores_them(mac):
    chain, chosen = mac.checkout / "evidence/chain.jsonl", mac.checkout / ".drill-profile"
    write(mac.checkout, {chain: "from an earlier VM\n", chosen: "cluster\n"})
    mac.in_vm("mkdir -p evidence; cat .drill-profile >>evidence/chain.jsonl; rm .drill-profile")
    mac.run("make", "drill")
    assert chain.read_text() == "from an earlier VM\ncluster\n"
    assert not chosen.exists()

    shutil.move(chain.parent, mac.home / "evidence-unsigned")
    chosen.write_text("lab\n")
    mac.run("make", "drill")
    assert chain.read_text() == "lab\n"


def test_evidence_outlives_a_lost_connection(mac):
    write(mac.world, {"unreachable-for": "finish"})
    mac.in_vm("mkdir evidence; echo one >evidence/chain.jsonl")
    assert "kept for the next command" in mac.run("make", "drill", status=2).stderr
    assert not (mac.checkout / "evidence").exists()

    (mac.world / "unreachable-for").unlink()
    mac.in_vm("cat evidence/chain.jsonl")
    assert mac.run("make", "drill").stdout == (mac.checkout / "evidence/chain.jsonl").read_text() == "one\n"


def test_a_file_that_the_vm_cannot_see_is_named_after_a_failure(mac):
    write(mac.home, {"RECOVERY.md": ""})
    mac.in_vm('cat "$@"')
    errors = mac.run(mac.drillctl, "RECOVERY_MAP.md", "../../RECOVERY.md", status=1).stderr
    assert errors.count("the VM does not see") == errors.count("the VM does not see ../../RECOVERY.md") == 1


def test_the_evidence_branch_comes_back_signed_by_the_key_in_its_usual_place(mac):
    mac.run("make", "install", "PREFIX=~/tools")
    infra = infrastructure(mac)
    write(mac.home, {".config/recovery-drills/key": "private"})
    mac.in_vm(
        "branch=refs/heads/drill-evidence; parent=$(git for-each-ref --format='-p %(objectname)' $branch)\n"
        "git update-ref $branch $(git -c user.name=a -c user.email=a@b commit-tree $parent HEAD^{tree} <$DRILL_KEY)\n"
    )
    for count in 1, 2:
        mac.run(mac.home / "tools/bin/drillctl", "gate", "--run", cwd=infra)
        assert mac.git(infra, "log", "--format=%s", "drill-evidence").split() == ["private"] * count


def test_the_choice_of_a_profile_holds_in_a_repository_of_the_user(mac):
    project = mac.project()
    write(project, {"drills/.gitignore": "/.drill-profile\n"})
    mac.in_vm("echo home >drills/.drill-profile")
    mac.run(mac.drillctl, "use", "home", cwd=project)
    mac.in_vm("cat drills/.drill-profile && rm drills/.drill-profile")
    assert mac.run(mac.drillctl, "use", "--forget", cwd=project).stdout == "home\n"
    assert not (project / "drills/.drill-profile").exists()
