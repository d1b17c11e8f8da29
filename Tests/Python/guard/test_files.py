"""The files that the operator lists as prod's can be read, and not written."""

import pytest

KEYWORDS = "vars: {prod_files: [~/.org/keys.json, ~/state]}"
FILES = {".org/keys.json": "the only key", "plays/new/keys.json": "another key"}
WRITES = {
    "a module": 'copy: {content: new, dest: \'{{ lookup("env", "HOME") }}/.org/keys.json\'}',
    "through a link": "copy: {content: new, dest: ~/link/keys.json}",
    "into its folder": "copy: {src: new/keys.json, dest: ~/.org/}",
    "its folder removed": "file: {path: ~/.org, state: absent}",
    "a command": "shell: cd $HOME/.org && echo new >keys.json",
    "a wildcard": "shell: rm ~/.org/*.json",
    "a new password": "debug: {msg: \"{{ lookup('password', '~/state/new') }}\"}",
    "fetched into a listed folder": "{fetch: {src: /etc/hosts, dest: ~/state/}, delegate_to: pi1}",
}


@pytest.mark.parametrize("way", WRITES)
def test_write(laptop, way):
    (laptop.home / "link").symlink_to(".org")
    laptop.play(WRITES[way], keywords=KEYWORDS, files=FILES).refused("it may write to prod's")
    assert (laptop.home / ".org/keys.json").read_text() == "the only key"
    assert not (laptop.home / "state").exists()


def test_reading_it_and_writing_beside_it(laptop):
    tasks = ["copy: {src: ~/.org/keys.json, dest: ~/.org/copy.json}", "stat: {path: ~/.org/keys.json}"]
    laptop.play(*tasks, keywords=KEYWORDS, files=FILES).passed()
    assert (laptop.home / ".org/copy.json").read_text() == "the only key"


VAULT_KEYS = {
    ".org/cluster-keys.json": "encrypted, and so known only by its name",
    "secrets/vault/init.json": '{"unseal_keys_b64": [\n  "c2hhcmU="], "root_token": "root"}',
    "unseal.txt": "Unseal Key 1: c2hhcmU=\n",
}


@pytest.mark.parametrize(
    "task",
    [
        "copy: {content: new, dest: ~/.org/cluster-keys.json}",
        "shell: cd ~/.org && echo new >cluster-keys.json",
        "shell: rm ~/.org/*.json",
        "file: {path: ~/.org, state: absent}",
        "copy: {content: new, dest: ~/secrets/vault/init.json}",
        "shell: echo new >~/unseal.txt",
    ],
)
def test_the_keys_of_a_vault_need_no_setting(laptop, task):
    laptop.play(task, files=VAULT_KEYS).refused("it has the keys of a Vault")
    assert {path: (laptop.home / path).read_text() for path in VAULT_KEYS} == VAULT_KEYS


def test_a_test_vault_may_keep_its_keys_elsewhere(laptop):
    tasks = [
        "slurp: {src: ~/.org/cluster-keys.json}",
        "copy: {content: new, dest: ~/.org/notes.json}",
        "copy: {content: new, dest: ~/secrets/cluster-keys.json}",
        "shell: sh ~/unseal.sh",
    ]
    laptop.play(*tasks, files=VAULT_KEYS | {"unseal.sh": ": jq '.unseal_keys_b64[0]'\n"}).passed()
