"""What a runbook needs on the operator's side is drafted, so its drill passes without an edit."""

import re

import pytest

PLAY = """\
- hosts: all
  become: true
  tasks:
    - copy:
        dest: /etc/systemd/system/pages.service
        content: |
          [Service]
          ExecStart=/usr/bin/python3 -m http.server 8080 --directory /usr/share/doc
          [Install]
          WantedBy=multi-user.target
    - systemd: {name: pages, state: started, enabled: true, daemon_reload: true}
"""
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
FILES = {
    "ansible.cfg": "[defaults]\ninventory = hosts.ini\n[inventory]\nenable_plugins = ini\n",
    "hosts.ini": "web ansible_host=198.51.100.10 ansible_user=admin\n",
    "site.yml": PLAY,
    "RECOVERY.md": RUNBOOK,
}


@pytest.mark.lab(minutes=3)
def test_from_init_to_a_passed_drill(new_project, tmp_path):
    for name, text in FILES.items():
        (tmp_path / name).write_text(text)
    project = new_project(tmp_path)
    project.drillctl("init", XDG_CONFIG_HOME=str(project.folder.parent))
    assert "sandbox: valid" in project.drillctl("validate")

    (project.folder / "RECOVERY.md").write_text(RUNBOOK + LATER)
    with project.up() as own:
        said = project.drillctl("init", **own)
    assert "drill ThePagesAreDown:" in said and "wrote drills/sandbox/human.yml" in said
    assert "sandbox: valid" in project.drillctl("validate")
    advice = re.search(r'no drill for "Restore the mail".*next: run `drillctl (.*)`', said)
    assert advice and "'<dump>': 'VALUE'" in project.drillctl(*advice[1].split())

    project.commit()
    project.drillctl("run", "ThePagesAreDown")
    assert project.cases()["killed"].said.startswith("passed")
