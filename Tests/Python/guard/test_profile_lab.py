"""The plays of profile `lab` find the collection's guard by their ansible.cfg, wherever their folder is."""

from contextlib import closing

import pytest
from laptop import REPOSITORY

from Tests.Support.isolation import Isolation

LAB = REPOSITORY / "Fixtures/lab"
COLLECTIONS = REPOSITORY / "Ansible"


@pytest.mark.slow(minutes=0.4)
@pytest.mark.parametrize(
    ("folder", "collections"),
    [("/clone/Fixtures/lab", "/clone/Ansible"), ("/profile", "/collections"), ("/home/operator/lab", "/collections")],
)
def test_each_play_begins_with_the_guard_which_refuses_only_prod(folder, collections, tmp_path, tmp_path_factory):
    networks = tmp_path_factory.mktemp("prod") / "networks"
    networks.write_text("127.0.9.9/32\n")
    mounts = ["--ro-bind", LAB, folder, "--ro-bind", networks, f"{folder}/plays/prod-networks.txt"]
    mounts += ["--ro-bind", COLLECTIONS, collections]
    # No task has this tag, so only the guards run.
    play = f"ANSIBLE_CONFIG={folder}/ansible.cfg ansible-playbook {folder}/plays/site.yml --tags none"
    with closing(Isolation(tmp_path, mounts)) as isolation:
        isolation.run("""mkdir /safe; echo '{"root_token": "none"}' >/safe/shares.json""")
        passed = isolation.run(f"{play} -e ansible_host=127.0.0.2")
        refused = isolation.call(f"{play} -e ansible_host=127.0.9.9")
    assert passed.count("TASK [Abort on a prod") == passed.count("PLAY [") > 10
    assert refused.returncode == 2 and "ansible_host says `127.0.9.9`" in refused.stderr, refused.stderr
    assert refused.stdout.count("PLAY [") == 1
