"""Which inventory Ansible gets when a runbook starts it. Here, `ansible` only prints its arguments."""

import json
import shlex
from pathlib import Path

import pytest

WRAPPER = Path(__file__).parents[2] / "Sources/Python/components/run_ansible.py"
# Git ignores this inventory, so the sandbox does not have it.
SETTINGS = {
    "production": "/lab/inventory",
    "productionPaths": ["/lab/inventory", "/lab/inventory/hosts"],
    "inventory": "/lab/copy.yml",
    "configuration": "/lab/ansible.cfg",
    "options": [],
}
CONFIGURE = r"printf '[defaults]\ninventory = %s\n' >ansible.cfg"
ADAPTED = "--inventory=/lab/copy.yml db"


@pytest.fixture
def typed(isolation):
    def typed(step, **settings):
        return isolation.run(f"""mkdir -p /lab/plays /real; cd /lab
            install -D {WRAPPER} /wrappers/ansible; ln -sf /bin/echo /real/ansible
            export PATH=/wrappers:/real:$PATH ANSIBLE_INVENTORY=/lab/copy.yml ANSIBLE_CONFIG=/lab/ansible.cfg
            export SANDBOX_PLAYS={shlex.quote(json.dumps(SETTINGS | settings))}
            {step} 2>&1 || echo failed""").splitlines()

    return typed


@pytest.mark.parametrize(
    "step",
    [
        "ansible -i inventory db",
        "ansible -Ki inventory/hosts db",
        "ANSIBLE_INVENTORY=inventory ansible db",
        f"{CONFIGURE} inventory/hosts; ansible db",
        f"{CONFIGURE} inventory; cd plays; ANSIBLE_CONFIG=../ansible.cfg ansible db",
    ],
)
def test_productions_inventory_becomes_the_sandboxs(typed, step):
    assert typed(step) == [ADAPTED]


@pytest.mark.parametrize("before", ["true", f"{CONFIGURE} staging", f"{CONFIGURE} inventory; cd plays"])
def test_an_inventory_that_only_the_sandbox_supplies_gives_a_warning(typed, before):
    arguments, remark = typed(f"{before}; ansible db")
    assert arguments == ADAPTED and remark.startswith("sandbox warning: Ansible has found its inventory only")


@pytest.mark.parametrize("name", ["inventory/renamed", "hosts.ini"])
def test_a_wrong_inventory_fails(typed, name):
    mistake = f"the inventory {name} does not exist, so Ansible would skip its hosts"
    assert typed(f"ansible -i {name} db") == [mistake, "failed"]


def test_a_path_is_trusted_only_if_the_clone_cannot_have_it(typed):
    assert typed("ansible -i inventory/any db", productionPaths=None) == [ADAPTED]
    assert typed("ansible -i inventory db", productionPaths=[])[-1] == "failed"


def test_a_dropped_password_file_is_named(typed):
    arguments, remark = typed("ansible -i inventory --vault-password-file wrong db")
    assert arguments == ADAPTED and "`--vault-password-file` was not tried" in remark
