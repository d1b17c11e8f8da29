"""What lifts a refusal and what does not, and that the guard fails closed."""

import pytest

MEANT = ["-e", "i_mean_prod=true"]
PROD_HOST = {"plays/hosts.yml": "all: {hosts: {here: {ansible_connection: local, ansible_host: 127.0.9.9}}}"}


def test_i_mean_prod_lifts_it(laptop):
    laptop.play(
        "shell: echo $VAULT_ADDR >~/keys.json",
        keywords="vars: {prod_files: [~/keys.json]}",
        files=PROD_HOST,
        env={"VAULT_ADDR": "https://shop"},
        options=MEANT,
    ).passed()
    assert (laptop.home / "keys.json").read_text() == "https://shop\n"


def test_i_mean_prod_counts_only_on_the_command_line(laptop):
    laptop.play(
        keywords="vars: {i_mean_prod: true}",
        files=PROD_HOST | {"plays/group_vars/all.yml": "i_mean_prod: true"},
        env={"i_mean_prod": "true"},
        options=["--check", "--tags", "other", "--limit", "here"],
    ).refused("say so: -e i_mean_prod=true")


@pytest.mark.parametrize(
    ("files", "reason"),
    [
        ({"etc/drill-sandbox": ""}, "/etc/drill-sandbox is there"),
        ({"plays/hosts.yml": "all: {vars: {sandbox: true}, hosts: {here: {}}}"}, "the inventory says so of all"),
    ],
    ids=["mark", "inventory"],
)
def test_nothing_lifts_it_in_a_sandbox(laptop, files, reason):
    run = laptop.play("{debug: , delegate_to: shop}", files=files, options=[*MEANT, "-e", "sandbox=false"])
    run.refused(f"This is a sandbox ({reason})")


def test_a_play_cannot_carry_on_after_it_and_no_log_hides_only_the_secret(laptop):
    run = laptop.play(
        "{shell: 'echo 127.0.9.{{ 9 }}:5432:erp:hunter{{ 2 }} >~/ran', no_log: true, ignore_errors: true}",
        "{block: [{command: touch ~/ran}], rescue: [{command: touch ~/ran}]}",
    )
    run.refused("its command says `127.0.9.9`")
    assert "earlier refusal" in run.output
    assert "hunter2" not in run.output
    assert not (laptop.home / "ran").exists()


def test_it_covers_later_plays_that_lack_it(laptop):
    plays = f"""
- {{hosts: pi1, gather_facts: false, tasks: [{laptop.guard}]}}
- {{hosts: here, environment: {{VAULT_ADDR: "https://shop"}}, tasks: [debug: {{msg: THE END}}]}}
"""
    run = laptop.play(files={"plays/play.yml": plays})
    run.refused("VAULT_ADDR says `shop`")
    assert "Gathering Facts" in run.output


@pytest.mark.parametrize(
    ("files", "message"),
    [
        ({"plays/prod-networks.txt": "# ours\n127.0.9.9/8\n"}, "prod-networks.txt:2: `127.0.9.9/8` is not a network"),
        ({"plays/group_vars/all.yml": "prod_files: [keys.json]"}, "prod_files: `keys.json` must be one file"),
        ({".kube/config": "users:\n- token: hunter2: x\n"}, ".kube/config:2 cannot be parsed"),
        ({"plays/hosts.yml": "all: {hosts: {here: {ansible_ssh_extra_args: -F lost}}}"}, "`ssh -G here` fails"),
        ({".docker/config.json": '["hunter2"]'}, "the guard failed on it with AttributeError"),
    ],
    ids=["network", "file", "kubeconfig", "ssh", "unforeseen"],
)
def test_what_cannot_be_checked_is_refused(laptop, files, message):
    run = laptop.play(files=files)
    run.refused(message)
    assert "hunter2" not in run.output


def test_a_strategy_that_would_leave_tasks_unchecked_is_refused(laptop):
    # The controller of this strategy never imports an action plugin.
    strategy = """
import types
from ansible.plugins.strategy import linear
linear.action_loader = types.SimpleNamespace(get=lambda *_, **__: None)
class StrategyModule(linear.StrategyModule): pass
"""
    run = laptop.play(keywords="strategy: own", files={"plays/strategy_plugins/own.py": strategy})
    run.refused("tasks cannot be checked with this strategy")
