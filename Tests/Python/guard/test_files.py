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
