"""The readers stay loaded, and read only what can have changed. Neither may hide anything."""

import json

import pytest

# A machine in the machine, whose root is an overlay over an image with one package.
IMAGE = """
mkdir -p /image/{opt/app/{lib/deep,share},var/lib/dpkg/info,etc,usr,proc,dev,srv/data,var/tmp} /work /merged
cd /image
cp -a /bin /sbin /lib /lib64 .
cp /etc/passwd /etc/group etc
for name in lib/one lib/deep/two share/three; do echo "$name" >opt/app/$name; done
md5sum $(find opt -type f) >var/lib/dpkg/info/app.md5sums
find opt -exec touch -d yesterday {} + -printf '/%p\\n' >var/lib/dpkg/info/app.list
touch -d '1 hour ago' var/lib/dpkg/info/app.list var/lib/dpkg/status
sleep 0.05
mkdir /upper
mount -t overlay -o userxattr,lowerdir=/image,upperdir=/upper,workdir=/work overlay /merged
for folder in usr proc dev; do mount --rbind /$folder /merged/$folder; done
"""


@pytest.fixture
def container(machine):
    machine.run(IMAGE)
    machine.chroot = "/merged"
    return machine


def residents(machine):
    return machine.run("pgrep --runstates S --parent 1 --exact drill-readers").split()


def test_one_process_answers_until_it_is_killed_and_has_no_file_open(machine):
    machine.run("echo '0 3 * * * root true' >/etc/crontab")
    first = machine.read("cron")
    (pid,) = residents(machine)
    assert machine.read("cron") == first != {}
    assert residents(machine) == [pid]
    opened = machine.run(f"readlink /proc/{pid}/cwd /proc/{pid}/fd/*; ls /dev/shm").splitlines()
    assert {one for one in opened if not one.startswith(("socket:", "/memfd:"))} == {"/", "/dev/null"}
    machine.run(f"kill -KILL {pid}; while [ -e /proc/{pid}/fd/0 ]; do sleep 0.05; done")
    assert machine.read("cron") == first


@pytest.mark.parametrize(
    "damage",
    [
        "rm lib/deep/two",
        "rm -r lib",
        "chmod 600 lib/deep/two",
        "echo LIB/DEEP/TWO >lib/deep/two; touch -r lib/one lib/deep/two",
        "mount --bind share/three lib/deep/two",
        "mount --bind share lib/deep",
        "echo mine >lib/deep/new",
        "",
    ],
)
def test_leaving_out_the_folders_of_the_image_finds_what_a_full_walk_does(container, damage):
    first = container.read("files", installed=["/usr"])
    assert list(json.loads(first["folder /"]["about"]["untouched"])) == ["/opt"]
    container.run(f"cd /merged/opt/app; {damage}")
    quick = container.read("files", installed=["/usr"])
    del first["folder /"]["about"]["untouched"]
    assert quick.answer == container.read("files", installed=["/usr"]).answer
    if not damage.startswith("mount"):
        assert bool(first.lost_in(quick)) == (damage not in ("", "echo mine >lib/deep/new"))


@pytest.mark.parametrize("others", [0, 10_001])
def test_a_remembered_file_is_read_again_after_a_change_that_keeps_its_size_and_time(container, others):
    container.run(f"cd /merged/srv/data; seq {others} | xargs -r touch; head -c 1M /dev/zero >photo; sleep 1.1")
    first = container.read("folders", folders=["/srv/data"])
    (pid,) = residents(container)
    assert int(container.run(f"stat -L -c %s $(find /proc/{pid}/fd -lname '/memfd:*')")) > 10 * others
    assert not first.lost_in(container.read("folders", folders=["/srv/data"]))
    container.run("cd /merged/srv/data; touch -r photo /run/time; printf x 1<>photo; touch -r /run/time photo")
    assert first.lost_in(container.read("folders", folders=["/srv/data"]))


def test_a_write_through_a_mapping_is_seen_after_its_file_was_closed(container):
    writer = """
import mmap, os, time
with open("/merged/srv/data/index", "r+b") as file:
    mapped = mmap.mmap(file.fileno(), 0)
os.closerange(3, 100)
while True:
    mapped[0] = 1 + os.path.exists("/run/again")
    time.sleep(0.05)
"""
    index = "/merged/srv/data/index"
    until_written = f"until od -An -N1 -tu1 {index} | grep -w {{}}; do sleep 0.05; done"
    container.run(f"head -c 1M /dev/zero >{index}; python3 -c '{writer}' >/dev/null 2>&1 &")
    # Only a file that is older than a second is remembered.
    container.run(until_written.format(1) + "; sleep 1.1")
    first = container.read("folders", folders=["/srv/data"])
    container.run("touch /run/again; " + until_written.format(2))
    assert first.lost_in(container.read("folders", folders=["/srv/data"]))
