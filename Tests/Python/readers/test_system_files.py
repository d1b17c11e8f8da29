"""Accounts, the files of packages, and the user's files in the folders of the system."""

import json

import pytest

ANN = """cd /etc; echo ann:x:2000:2000::/home/ann:/bin/bash >>passwd; echo 'ann:$y$made-up:1::::::' >shadow
    printf '%s\\n' ann:x:2000: crew:x:2001:ann >>group"""
# Installs the package $1 in the version $2, and leaves what dpkg would.
INSTALL = """install() {
    mkdir -p /opt/$1/lib; echo $2 | tee /etc/$1.conf /opt/$1/{run,lib/a,lib/b}; chmod 755 /opt/$1/run
    touch -d yesterday /opt/$1/{run,lib/*}; cd /var/lib/dpkg
    md5sum /opt/$1/{run,lib/*} | sed 's| /| |' >info/$1.md5sums
    printf '\\n %s %.32s' /etc/$1.conf "$(md5sum </etc/$1.conf)" >>status
    find /etc/$1.conf /opt/$1 >info/$1.list; touch -d '1 hour ago' info/$1.list
}
"""


def test_an_account_keeps_its_groups_shell_home_and_a_password(machine):
    machine.run(ANN)
    again = "cd /etc; sed -i 's/2000/2005/g; s/made-up/new/; s/:ann$/:bob,ann/; s|:/bin/bash|:/usr/bin/bash|' "
    assert machine.losses(again + "passwd group shadow", "files") == {}
    assert "made-up" not in json.dumps(machine.first) and "lines" not in machine.first["file /etc/shadow"]
    bare = "cd /etc; sed -i '/^ann/c ann:x:2000:0::/:/bin/sh' passwd; sed -i s/,ann// group; echo 'ann:!:1' >shadow"
    assert machine.losses(bare, "files") == {
        "file /etc/passwd": ["the home of ann", "the primary group of ann", "the shell of ann"],
        "file /etc/group": ["has ann in group crew"],
        "file /etc/shadow": ["has a password for ann"],
    }
    assert "1 rows" in machine.losses("sed -i /^ann/d /etc/passwd", "files")["file /etc/passwd"]


@pytest.mark.parametrize(
    ("damage", "lost"),
    [
        ("echo junk >/etc/tool.conf; rm /opt/tool/run", {"/etc/tool.conf": ["content"], "/opt/tool/run": ["all"]}),
        ("rm /etc/tool.conf; chmod -x /opt/tool/run", {"/etc/tool.conf": ["all"], "/opt/tool/run": ["mode"]}),
        ("cd /opt/tool; echo junk >run; touch -d yesterday run", {"/opt/tool/run": ["content"]}),
        ("rm -r /opt/tool/lib", {"/opt/tool/lib/a": ["all"]}),
        ("cp -r /opt/tool /etc/tool.conf /tmp; rm -r /opt/tool; mv /tmp/tool /opt; cp /tmp/tool.conf /etc", {}),
        ("install tool 2; install new 1; echo mine >/etc/new.conf", {}),
    ],
)
def test_a_file_of_a_package_must_be_as_it_was(machine, damage, lost):
    machine.run("mount -t tmpfs tmpfs /var/lib/dpkg; mkdir /var/lib/dpkg/info")
    machine.run(INSTALL + "install tool 1; rm /opt/tool/lib/b")
    found = machine.losses(INSTALL + damage, "files", installed=["/usr"])
    assert found == {f"file {path}": what for path, what in lost.items()}


def test_a_file_of_the_user_in_a_folder_of_the_system_is_data(machine):
    machine.run("""mkdir -p /etc/ssl/certs /etc/rc2.d; echo a >/etc/rc2.d/S99own
        cd /etc/ssl/certs; echo a | tee shop.pem ca-certificates.crt; ln -s shop.pem 1234.0""")
    assert machine.losses("rm -r /etc/ssl/certs /etc/rc2.d", "files") == {
        "file /etc/ssl/certs/shop.pem": ["all"],
        "file /etc/rc2.d/S99own": ["all"],
    }
