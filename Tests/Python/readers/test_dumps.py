"""A manifest's own entry, and what all entries share."""

import json

import pytest

DIARY = {"name": "diary", "process": ["diary"], "run": "cat /srv/diary/pages", "folders": ["/srv/diary"], "ignore": []}


def start(machine, name, before="true"):
    """Starts a program that only has this name, with mounts of its own."""
    command = f"cp -n /bin/sleep /tmp/{name} || true; unshare --mount sh -ec '{before}; exec /tmp/{name} 600'"
    count = int(machine.run(f"pgrep -cx {name} || true"))
    machine.serve(command, until=f"[ $(pgrep -cx {name}) -gt {count} ]")


@pytest.fixture
def diary(machine):
    machine.run(r"mkdir /srv/diary; printf 'secret-one at 10\nsecret-two at 11\n' >/srv/diary/pages")
    start(machine, "diary")
    return machine


@pytest.mark.parametrize("process", [["diary"], []])
def test_each_old_record_must_be_there_and_no_more_often(diary, process):
    def losses(edit):
        entry = DIARY | {"process": process, "ignore": [r" at \d+"]}
        return diary.losses(f"sed -i '{edit}' /srv/diary/pages", "programs", programs=[entry])

    assert losses("s/at 1/at 2/; 1i new") == {}
    assert losses("1d") == {"dump of diary": ["1 rows"]}
    assert losses("1p") == {"dump of diary": ["1 rows more often"]}


def test_a_dump_answers_for_its_folder_and_shows_no_content(diary):
    reading = diary.read("programs", "folders", programs=[DIARY], folders=["/srv"])
    assert reading["folder /srv/diary"]["server"] == "box: server diary"
    assert "file /srv/diary/pages" not in reading
    assert "secret" not in json.dumps(reading)


def test_each_process_is_dumped_among_its_own_files(diary):
    start(diary, "diary", "mount -t tmpfs tmpfs /srv/diary; seq 5 >/srv/diary/pages")
    assert diary.read("programs", programs=[DIARY])["dump of diary"]["count"] == 2 + 5


@pytest.mark.parametrize(
    ("run", "reason"),
    [
        ("cat /srv/diary/pages; cat /srv/diary/pages >&2; exit 3", "exit 3"),
        ("true", "its command prints nothing, so it could not show a loss"),
        ("yes", "it has more than 1,500,000 records"),
    ],
)
def test_a_dump_that_fails_before_the_fault_answers_for_no_file(diary, run, reason):
    reading = diary.read("programs", "folders", programs=[DIARY | {"run": run}], folders=["/srv"])
    assert reading.unread == [f"diary: {reason}"]
    assert list(reading) == ["folder /srv", "folder /srv/diary", "file /srv/diary/pages"]


def test_a_dump_that_fails_after_the_recovery_is_in_doubt(diary):
    diary.read("programs", programs=[DIARY])
    reading = diary.read("programs", programs=[DIARY | {"run": "echo half; sleep 60"}], seconds=1)
    assert list(reading) == ["server diary"]
    assert reading["server diary"]["doubt"] == "it could not be read: it gave no answer in time"


@pytest.mark.parametrize(
    ("name", "before", "reason"),
    [
        ("slapd", "mount -t tmpfs tmpfs /usr/sbin", "OpenLDAP: slapcat is not installed where it runs"),
        ("influxd", "exec 4>/tmp/influxd.bolt", "InfluxDB: only InfluxDB 1 can be read, and this is InfluxDB 2"),
    ],
)
def test_a_refusal_has_its_reason(machine, name, before, reason):
    start(machine, name, before)
    assert machine.read("programs").unread == [reason]


def start_without_shell(machine, name, client, files):
    """Starts a program in a root that has only itself, a link to its client, and libraries."""
    machine.run(f"""mkdir -p /opt/image/{{usr/bin,usr/lib,srv/diary,wal}}; cd /opt/image; ln -s usr/{{bin,lib}} .
        mount --bind /usr/lib usr/lib; [ ! -d /lib64 ] || cp -rL /lib64 .; cp /bin/sleep bin/{name}
        {files}; ln -s /client bin/{client}""")
    machine.serve(f"exec chroot /opt/image {name} 600 4>/opt/image/wal/1", until=f"pgrep -x {name}")


def test_a_built_in_dump_needs_no_shell_beside_its_program(machine):
    start_without_shell(machine, "prometheus", "promtool", "cp /bin/echo client; mkdir -p opt/image")
    reading = machine.read("programs")
    assert reading.unread == [] and reading["dump of Prometheus, samples"]["count"] == 1
    machine.run("rm /opt/image/client")
    assert machine.read("programs").unread == ["Prometheus: promtool is not installed where it runs"]


def test_one_plain_command_needs_no_shell_and_any_other_says_that_it_does(machine):
    start_without_shell(machine, "diary", "cat", "cp /bin/cat client; seq 2 >'srv/diary/a; b'")
    entry = DIARY | {"run": "cat '/srv/diary/a; b'\n"}
    lost = machine.losses("sed -i 1d /opt/image/srv/diary/a*", "programs", programs=[entry])
    assert lost == {"dump of diary": ["1 rows"]}
    for run in ("cat /srv/diary/*", "cat a | cat", 'cat "$FILE"', "cat a\ncat b", "A=1 cat"):
        assert machine.read("programs", programs=[DIARY | {"run": run}]).unread == [
            "diary: sh is not installed where it runs, so `run` must be one command without pipes, variables or `*`"
        ]
