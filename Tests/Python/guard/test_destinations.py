"""Each way of telling a play where to go is refused when it leads to prod, and only then."""

import hashlib
import json

import pytest
from laptop import kubeconfig

PROD = "prod's 127.0.9.9"
# Known only once the play runs, so that the check before the play cannot be what refuses.
LATER = "set_fact: {n: 9}"


def test_inventory(laptop):
    """One run, because the refusal names every host. None of them is in the play."""
    hosts = {
        "direct": ("{ansible_host: 127.0.9.9}", "ansible_host says `127.0.9.9`"),
        "shop": ("{}", "ansible_host says `shop`"),
        "named": ("{ansible_host: shop}", "ansible_host says `shop`"),
        "templated": ("{n: 9, ansible_host: '127.0.9.{{ n }}'}", "ansible_host says `127.0.9.9`"),
        "api": ("{api: 'https://127.0.9.9:8200/v1'}", "api says `127.0.9.9`"),
        "by-name": ("{api: 'https://Vault.Prod.Test./'}", "api says `vault.prod.test`, prod's name"),
        "alias": ("{}", "ssh's HostName says `127.0.9.9`"),
        "behind": ("{}", "ssh's ProxyJump: ssh's HostName says `127.0.9.9`"),
        "jumping": ("{ansible_ssh_common_args: '-J pi@shop:22'}", "ssh's ProxyJump: ssh's HostName says `shop`"),
        "proxied": ("{}", "ssh's ProxyCommand says `shop`"),
        "other": ("{ansible_ssh_extra_args: '-F {{ inventory_dir }}/ssh'}", "ssh's HostName says `shop`"),
    }
    inventory = "".join(f"    {name}: {variables}\n" for name, (variables, _) in hosts.items())
    files = {
        "plays/hosts.yml": "all:\n  vars: {prod_names: ['*.prod.test']}\n  hosts:\n" + inventory,
        "plays/ssh": "Host other\n HostName shop\n",
        ".ssh/config": "Host alias\n HostName 127.0.9.9\nHost behind\n ProxyJump alias\n"
        "Host proxied\n ProxyCommand nc shop 22\n",
    }
    laptop.play(hosts="localhost", files=files).refused(
        "Nothing was played", *(f"host {name}: {finding}" for name, (_, finding) in hosts.items())
    )


def test_notations(laptop):
    notations = "2130708745 0x7F000909 0177.0.011.011 127.2313 0127.000.009.009 127.0.9.9. ::ffff:127.0.9.9".split()
    notations += "64:ff9b::7f00:909 2002:7f00:909::1 [::FFFF:7F00:909] 127%2e0%2e9%2e9 127\u30020.9.\uff19".split()
    hosts = {f"h{number}": {"ansible_host": notation} for number, notation in enumerate(notations)}
    run = laptop.play(hosts="localhost", files={"plays/hosts.yml": json.dumps({"all": {"hosts": hosts}})})
    run.refused(*(f"host {name}: ansible_host says" for name in hosts))


def test_what_the_play_says_is_refused_before_its_first_task(laptop):
    run = laptop.play(
        "debug: {msg: 'https://127.0.9.10/'}",
        keywords="vars: {n: 9, url: 'https://127.0.9.{{ n }}:8200', prod_networks: [127.0.9.10]}",
    )
    run.refused("Nothing was played", f"the play: url says `127.0.9.9`, {PROD}", "the play says `127.0.9.10`")


def test_what_a_client_would_find_by_itself(laptop):
    variables = {
        "VAULT_ADDR": "https://127.0.9.9:8200",
        "BAO_ADDR": "https://shop:8200",
        "K8S_AUTH_HOST": "shop:6443",
        "PGHOST": "staging,shop",
        "PGHOSTADDR": "127.0.9.9",
        "DOCKER_HOST": "ssh://pi@alias",
        "https_proxy": "http://shop:3128",
    }
    files = {
        ".ssh/config": "Host alias\n HostName shop\n",
        ".pg_service.conf": "[erp]\nhost=shop\n",
        "first": "current-context: prod",
        "second": kubeconfig("staging"),
        "third": kubeconfig(),
        f".docker/contexts/meta/{hashlib.sha256(b'pi').hexdigest()}/meta.json": json.dumps(
            {"Endpoints": {"docker": {"Host": "tcp://shop:2376"}}}
        ),
    }
    indirect = {
        "PGSERVICE": "erp",
        "DOCKER_CONTEXT": "pi",
        "KUBECONFIG": f"{laptop.home}/first:{laptop.home}/second",
        "K8S_AUTH_KUBECONFIG": "~/third",
    }
    laptop.play(files=files, env=variables | indirect).refused(
        *(f"the environment's {name}" for name in variables),
        ".pg_service.conf: host says `shop`",
        "the Docker context pi: docker says `shop`",
        "/second: server says `127.0.9.9`",
        "/third: server says `127.0.9.9`",
    )


TASKS = {
    "delegation in a loop": (
        "{debug: , delegate_to: '{{ item }}', loop: [pi1, shop]}",
        "delegate_to says `shop`",
    ),
    "delegation in a role": ("include_role: {name: '{{ \"r\" ~ n }}'}", "main.yml:1 was not run: delegate_to says"),
    "delegation to an alias of ssh": ("{raw: id, delegate_to: alias}", "its host alias: ssh's HostName says `shop`"),
    "a task's ansible_host": (
        "{raw: id, vars: {ansible_connection: ssh, ansible_host: '127.0.9.{{ n }}'}}",
        "its host says `127.0.9.9`",
    ),
    "another kind of connection": (
        "{raw: id, vars: {ansible_connection: mock, ansible_mock_host: shop}}",
        "its connection's host says `shop`",
    ),
    "a host that is added": ("add_host: {name: new, ansible_host: shop}", "its argument ansible_host says `shop`"),
    "a URL": ("uri: {url: 'https://127.0.9.{{ n }}:8200/'}", "its argument url says `127.0.9.9`"),
    "a module's defaults": (
        "{uri: , module_defaults: {uri: {url: 'https://user@shop/'}}}",
        "its argument url says `shop`",
    ),
    "the environment of a task on another host": (
        "{command: psql, delegate_to: pi1, environment: {PGHOST: shop}}",
        "its environment's PGHOST says `shop`",
    ),
    "KUBECONFIG in a task's environment": (
        "{command: kubectl get pods, environment: {KUBECONFIG: ../prod.yml}}",
        "prod.yml: server says `127.0.9.9`",
    ),
    "a kubeconfig as a module's argument": ("k8s_mock: {kubeconfig: ~/prod.yml}", "prod.yml: server says `127.0.9.9`"),
    "a kubeconfig that is sent to another host": (
        "{k8s_mock: {kubeconfig: ~/prod.yml}, delegate_to: pi1}",
        "prod.yml: server says `127.0.9.9`",
    ),
    "a context as a module's argument": ("k8s_mock: {context: prod}", ".kube/config: server says `127.0.9.9`"),
    "a command": (
        "shell: kubectl --kubeconfig $HOME/prod.yml get pods && ssh alias id; psql -h shop",
        "prod.yml: server says `127.0.9.9`",
        "its command: ssh's HostName says `shop`",
        "its command says `shop`",
    ),
    "a template": ("template: {src: app.j2, dest: ~/app.conf}", "its file app.j2 says `127.0.9.9`"),
    "a handler": (
        "{debug: , changed_when: true, notify: Reload}\n    - meta: flush_handlers",
        "its argument url says `shop`",
    ),
    "a lookup": (
        "debug: {msg: \"{{ lookup('url', 'https://shop/', errors='ignore') }}\"}",
        "The lookup `url` was not run: its terms says `shop`",
    ),
}
FILES = {
    ".ssh/config": "Host alias\n HostName shop\n",
    ".kube/config": kubeconfig("staging"),
    "prod.yml": kubeconfig(),
    "plays/library/k8s_mock.py": "#!/bin/sh\n# WANT_JSON\necho {}\n",
    "plays/connection_plugins/mock.py": """
from ansible.plugins.connection import local
DOCUMENTATION = "{name: mock, options: {host: {description: x, vars: [name: ansible_mock_host]}}}"
class Connection(local.Connection): transport = "mock"
""",
    "plays/roles/r9/tasks/main.yml": "- {debug: , delegate_to: shop}",
    "plays/templates/app.j2": "database = 127.0.9.{{ n }}",
}


@pytest.mark.parametrize("way", TASKS)
def test_task(laptop, way):
    task, *findings = TASKS[way]
    run = laptop.play(LATER, task, files=FILES, keywords="handlers: [{name: Reload, uri: {url: 'https://shop/'}}]")
    run.refused(PROD, *findings)


def test_what_does_not_lead_to_prod_runs(laptop):
    laptop.play(
        "{debug: , delegate_to: '{{ item }}', loop: [pi1, staging, localhost]}",
        "include_tasks: '{{ \"more\" }}.yml'",
        "{uri: {url: 'https://shop/'}, when: false}",
        "set_fact: {kubeconfig: 'client-key-data: {{ \"A\" * 300 }}'}",
        "{debug: , vars: {unused: !vault '$ANSIBLE_VAULT;1.1;AES256'}}",
        "debug: {msg: 'postgres:10.5 https://staging:8200 127.0.9.90 prod.test.example'}",
        "{k8s_mock: {kubeconfig: ~/.kube/config}, environment: {KUBECONFIG: ~/prod.yml, no_proxy: 127.0.9.9}}",
        keywords="vars: {prod_networks: [10.0.0.0/24], prod_names: ['*.prod.test'], later: '{{ found.stdout }}',"
        " effect: \"{{ lookup('pipe', 'touch ~/evaluated') }}\"}",
        files=FILES | {"plays/more.yml": "- debug:"},
        env={"VAULT_ADDR": "https://staging:8200", "PGHOST": "/run/postgresql", "SSH_CLIENT": "127.0.9.9 1 22"},
    ).passed()
    assert not (laptop.home / "evaluated").exists()


def test_the_laptops_own_settings_count_only_for_tasks_on_the_laptop(laptop):
    run = laptop.play(
        "debug: {msg: REMOTE}",
        "{debug: , delegate_to: localhost}",
        hosts="pi1",
        files={".kube/config": kubeconfig()},
    )
    assert '"msg": "REMOTE"' in run.output
    run.refused("play.yml:7 was not run", ".kube/config: server")
