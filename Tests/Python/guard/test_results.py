"""The sandbox's callback `results` says the same with each Ansible; PlaybookResultsTests.swift reads such a file."""

import itertools
import json
import subprocess
from pathlib import Path

PLAYS = """
- {name: Mail, hosts: mail, roles: [postfix]}
- name: Shop
  hosts: web:db
  gather_facts: false
  tasks:
    - {name: Leave alone, debug: {msg: "changed: [web]"}}
    - name: Stamp
      copy: {content: "{{ item }}\\n", dest: "{{ playbook_dir }}/{{ item }}"}
      loop: [new]
      when: inventory_hostname == 'web'
      notify: Reload
    - {name: Secret, copy: {content: hunter2, dest: "{{ playbook_dir }}/secret"}, no_log: true, run_once: true}
    - {name: Seed, copy: {content: x, dest: "{{ playbook_dir }}/new", force: false}, run_once: true}
    - name: Hidden
      copy: {content: hunter2, dest: "{{ playbook_dir }}/{{ item }}"}
      loop: [env]
      no_log: true
      run_once: true
      changed_when: false
    - {name: Ignored, command: "false", ignore_errors: true, when: inventory_hostname == 'db'}
    - name: Start
      shell: "echo no {{ item }} >&2; test {{ item }} = cache"
      loop: [cache, database]
      when: inventory_hostname == 'db'
  handlers:
    - {name: Reload, command: "true"}
"""


def test_changes_failures_and_the_recap_are_kept(ansible, tmp_path):
    (tmp_path / "site.yml").write_text(PLAYS)
    (tmp_path / "roles/postfix").mkdir(parents=True)
    variables = {
        "PATH": "/usr/bin:/bin",
        "HOME": str(tmp_path),
        "LC_ALL": "C.UTF-8",
        "ANSIBLE_PYTHON_INTERPRETER": "/usr/bin/python3",
        "ANSIBLE_COLLECTIONS_PATH": str(Path(__file__).parents[3] / "Ansible"),
        "ANSIBLE_CALLBACKS_ENABLED": "recovery_drills.sandbox.results",
        "PLAY_RESULTS": str(tmp_path / "results.json"),
        "PYTHONDONTWRITEBYTECODE": "1",
    }
    command = [ansible / "ansible-playbook", "--connection=local", "--inventory=web,db", "--diff", "site.yml"]
    ended = subprocess.run(
        command, cwd=tmp_path, env=variables, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False
    )
    assert ended.returncode == 2 and "callback" not in ended.stderr, ended.stderr
    text = (tmp_path / "results.json").read_text()
    results = json.loads(text)

    assert results["plays"] == ["Mail", "Shop"] and "hunter2" not in text
    assert [(one["line"], one["hasHost"]) for one in results["sources"]] == [(2, False), (3, True)]
    assert results["sources"][0]["paths"] == [f"{tmp_path}/roles/postfix", f"{tmp_path}/site.yml"]
    changes = [(change["task"], change["hosts"]) for change in results["changes"]]
    assert changes == [("Stamp", ["web"]), ("Secret", ["web"]), ("Ignored", ["db"]), ("Reload", ["web"])]
    assert results["changes"][0]["diff"].count("\n+new\n") == 1
    ignored, fatal = results["failures"]
    assert (ignored["task"], ignored["isIgnored"]) == ("Ignored", True)
    assert (fatal["task"], fatal["host"], fatal["stderr"], fatal["isIgnored"]) == ("Start", "db", "no database", False)
    assert "no database" in fatal["details"] and "no cache" not in fatal["details"]
    assert [(one["host"], one["changed"], one["failures"]) for one in results["recap"]] == [("db", 1, 1), ("web", 3, 0)]
    installed = [Path(one["path"]).name for one in results["installs"]]
    assert [name for name, _ in itertools.groupby(installed)] == ["new", "secret", "env"]
