"""What the second `init` drafts for a small server, so that its drill passes without an edit."""

import re

import pytest

from Tests.Labs.project import PROJECTS

PLAY = """\
- hosts: web
  become: true
  tasks:
    - copy: {src: files/, dest: /, mode: "0755"}
    - systemd: {name: "{{ item }}", state: started, enabled: true, daemon_reload: true}
      loop: [pages, idle, companion, beacon]
"""
FAILING_TASK = "    - fail: {}\n"
RUNBOOK = """\
# Recovery

## The pages are down

```sh
kubectl version --client
ssh web sudo systemctl start pages
```
"""
# The manual steps come after the first `init`, so the second one has to add their file.
LATER = """
1. [HUMAN] Tell the team.

## Restore the mail

```sh
ssh web cat <dump>
```
"""


def unit(command, target="multi-user.target"):
    return f"[Service]\nExecStart={command}\n[Install]\nWantedBy={target}\n"


SERVICES = PROJECTS / "services/files"
FILES = {
    "ansible.cfg": "[defaults]\ninventory = hosts.ini\n[inventory]\nenable_plugins = ini\n",
    "hosts.ini": "web ansible_host=198.51.100.10 ansible_user=admin\n",
    "site.yml": PLAY + FAILING_TASK,
    "RECOVERY.md": RUNBOOK,
    "files/opt/pages/index.html": "<form method=post><input name=user><input type=password name=word></form>",
    "files/etc/systemd/system/pages.service": unit("/usr/bin/python3 -m http.server 8080 --directory /opt/pages"),
    "files/etc/systemd/system/idle.service": unit("/bin/sleep 30"),
    "files/etc/systemd/system/companion.service": unit("/bin/sleep infinity", "absent.service"),
    # An old script starts this server of UDP.
    **{f"files/{path}": (SERVICES / path).read_text() for path in ("etc/init.d/beacon", "usr/local/bin/beacon")},
}


@pytest.fixture(scope="module")
def drafted(new_project):
    """Its `said` is what the second `init` has printed."""
    project = new_project(FILES)
    project.variables["CI"] = ""
    project.drillctl("init")
    assert "sandbox: valid" in project.drillctl("validate")

    project.edit("RECOVERY.md", None, LATER)
    # A build that has gone on after a failure has had no boot, so all that the play has started still runs.
    assert "the machines are kept" in project.drillctl("up", status=2)
    project.edit("site.yml", FAILING_TASK, "")
    project.said = project.draft()
    project.variables["CI"] = "true"
    project.commit()
    return project


def test_only_what_lasts_gets_a_probe(drafted):
    assert "has never been rebooted" in drafted.said and "idle on web ends by itself" in drafted.said
    assert "a boot does not start companion on web," in drafted.said
    probes = drafted.manifest["probes"].keys()
    assert {"pages on web", "beacon on web"} <= probes and not {"idle on web", "companion on web"} & probes


def test_what_nobody_asks_is_named(drafted):
    assert "not covered: nobody asks UDP port 7007 on web (beacon)" in drafted.said
    assert "not covered: the pages behind http://web:8080/" in drafted.said
    assert "# logins:\n#   - {" in drafted.manifest_file.read_text()


def test_the_drill_passes_and_the_advice_for_the_other_section_works(drafted):
    assert "drill ThePagesAreDown:" in drafted.said and "wrote drills/sandbox/human.yml" in drafted.said
    assert "sandbox: valid" in drafted.drillctl("validate")
    advice = re.search(r'no drill for "Restore the mail".*next: run `drillctl (.*)`', drafted.said)
    assert advice and "'<dump>': 'VALUE'" in drafted.drillctl(*advice[1].split())
    assert drafted.only_case("run", "ThePagesAreDown").said.startswith("passed")


@pytest.mark.parametrize(
    ("step", "verdict"),
    [
        ('tool=unrar; ssh web "$tool"', "unproven: .*the lab has never had the program unrar"),
        ("ansible-playbook -i nobody, site.yml", "failed: .*its plays match no host"),
        ("ansible-playbook --inventory=old site.yml", "failed: .*the inventory old does not exist"),
        (
            "cd ~ && ansible-playbook ~/lab/site.yml",
            "unproven: .*Ansible has found its inventory only",
        ),
    ],
    ids=["program", "no host", "no inventory", "the sandbox's inventory"],
)
def test_the_runbook_is_blamed_only_for_its_own_faults(drafted, step, verdict):
    drafted.git("checkout", "RECOVERY.md")
    drafted.edit("RECOVERY.md", "kubectl version --client", step)
    assert re.match(verdict, drafted.only_case("run", "ThePagesAreDown").said)
