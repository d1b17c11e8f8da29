"""The guard's files work by themselves, beside a playbook."""

import pytest
from laptop import kubeconfig


@pytest.fixture
def laptop(laptop):
    laptop.copy_the_guard()
    return laptop


def test_localhost_with_prods_default_kubeconfig(laptop):
    run = laptop.play(hosts="localhost", files={".kube/config": kubeconfig()})
    run.refused(f"the kubeconfig {laptop.home}/.kube/config: server says `127.0.9.9`")


def test_localhost_with_prods_vault_addr(laptop):
    laptop.play(hosts="localhost", env={"VAULT_ADDR": "https://127.0.9.9:8200"}).refused("VAULT_ADDR says `127.0.9.9`")


def test_url_from_play_variables(laptop):
    run = laptop.play("debug: {msg: '{{ url }}'}", keywords="vars: {n: 9, url: 'https://127.0.9.{{ n }}:8200'}")
    run.refused("url says `127.0.9.9`")


def test_templated_delegation_in_an_included_file(laptop):
    files = {"plays/tasks/d.yml": "- debug:\n  delegate_to: '127.0.9.{{ n }}'"}
    run = laptop.play("include_tasks: tasks/d.yml", keywords="vars: {n: 9}", files=files)
    run.refused("tasks/d.yml:1 was not run: delegate_to says `127.0.9.9`")


@pytest.mark.parametrize("variables", ["{ports: {8200: vault}}", "{dependencies: [curl, git]}"])
def test_harmless_variables(laptop, variables):
    laptop.play(keywords=f"vars: {variables}").passed()
