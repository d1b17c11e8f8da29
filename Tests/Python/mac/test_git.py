"""Git answers in the VM as it does on the Mac, and the gate's evidence reaches the server."""

from simulated_mac import DEADLINE, wait_for, write

COMMITS_EVIDENCE = """
git branch --force drill-evidence $(git -c user.name=a -c user.email=a@b commit-tree -m evidence HEAD^{tree})
echo accepted >.git/mac/deliver
"""


def test_the_vm_knows_the_remotes_and_their_default_branch_but_no_credential(mac):
    urls = {
        "https://ann:hunter2@git.test/a/b.git": "https://git.test/a/b.git",
        "https://hunter2@git.test:3000/a/b?token=hunter2": "https://git.test:3000/a/b",
        "ssh://git:hunter2@git.test/a/b": "ssh://git.test/a/b",
        "ssh://git@git.test:2222/a/b": "ssh://git@git.test:2222/a/b",
        "git@git.test:a/b.git": "git@git.test:a/b.git",
    }
    for number, url in enumerate([*urls, "ext::helper hunter2"]):
        mac.git(mac.checkout, "remote", "add", f"r{number}", url)
    mac.git(mac.checkout, "config", "http.extraHeader", "Authorization: hunter2")
    mac.in_vm("git symbolic-ref refs/remotes/r0/HEAD; git config --get-regexp 'url$' | cut -d ' ' -f 2")
    for base in "trunk", "stable":
        mac.git(mac.checkout, "update-ref", f"refs/remotes/r0/{base}", "HEAD")
        mac.git(mac.checkout, "remote", "set-head", "r0", base)
        assert mac.run(mac.drillctl, "init").stdout.split() == [f"refs/remotes/r0/{base}", *urls.values()]
    assert "hunter2" not in mac.git(mac.copy_of(mac.checkout), "config", "--list")


def test_after_the_gate_a_plain_push_delivers_the_evidence_and_repeats_the_check(mac):
    server = mac.publish(mac.checkout)
    mac.in_vm(COMMITS_EVIDENCE)
    assert mac.run(mac.drillctl, "gate", "--run").stderr.endswith("next: git push\n")
    mac.git(mac.checkout, "push")
    assert mac.git(server, "log", "--format=%s", "drill-evidence") == "evidence\n"
    assert mac.git(server, "log", "-1", "--format=%an: %s", "main") == "Ann: Check again, with new evidence\n"

    mac.in_vm("git branch --all --list '*drill-evidence'")
    result = mac.run(mac.drillctl, "gate")
    assert (result.stdout.split(), result.stderr) == (["drill-evidence", "remotes/origin/drill-evidence"], "")


def test_evidence_that_the_mac_got_meanwhile_is_kept(mac):
    mac.in_vm('touch "$WORLD/began"; read -r' + COMMITS_EVIDENCE)
    with mac.start(mac.drillctl, "gate", "--run") as gate:
        wait_for(mac.world / "began")
        approval = mac.git(mac.checkout, "commit-tree", "-m", "approval", "HEAD^{tree}").strip()
        mac.git(mac.checkout, "branch", "drill-evidence", approval)
        gate.communicate("\n", timeout=DEADLINE)
    subjects = mac.git(mac.checkout, "log", "--no-merges", "--format=%s", "drill-evidence").split()
    assert sorted(subjects) == ["approval", "evidence"]


def test_filters_and_line_endings_make_no_file_look_edited_and_hide_no_edit(mac):
    mac.git(mac.checkout, "config", "filter.crypt.clean", "tr a-z n-za-m")
    mac.git(mac.checkout, "config", "core.autocrlf", "input")
    files = dict.fromkeys(["clean one.bin", "edited.bin", "marked.bin", "later.bin"], "plain\n")
    mac.repository(mac.checkout, files | {".gitattributes": "*.bin filter=crypt\n", "dos": "line\r\n"})
    mac.git(mac.checkout, "update-index", "--assume-unchanged", "marked.bin")
    write(mac.checkout, dict.fromkeys(["edited.bin", "marked.bin"], "other\n"))
    mac.in_vm("echo other >later.bin; git status --porcelain")
    assert mac.run(mac.drillctl, "run").stdout == " M edited.bin\n M later.bin\n M marked.bin\n"


def test_the_gate_sees_all_worktrees_as_one_repository(mac):
    infra = mac.project()
    for name in "one", "two":
        mac.git(infra, "worktree", "add", f"../{name}")
    one = infra.parent / "one"
    mac.repository(one, {"change": ""})
    write(infra.parent, {"two/evidence/chain.jsonl": "failed\n"})
    asks = "git worktree list | sort; git rev-parse --path-format=absolute --git-common-dir; git status --short"
    mac.in_vm(f"{asks}; cat ../two/evidence/chain.jsonl {COMMITS_EVIDENCE}")
    assert mac.run(mac.drillctl, "gate", cwd=one).stdout == mac.run("sh", "-c", asks, cwd=one).stdout + "failed\n"
    assert mac.git(infra, "log", "--format=%s", "drill-evidence") == "evidence\n"

    mac.git(infra, "worktree", "remove", "../two")
    mac.in_vm(asks)
    assert mac.run(mac.drillctl, "gate", cwd=one).stdout == mac.run("sh", "-c", asks, cwd=one).stdout
