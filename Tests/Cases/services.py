"""Changes of the lab `services`."""

from Tests.Cases.edits import tasks

MANIFEST = "drills/sandbox/profile.yml"
BEACON_PROBE = (
    "  beacon on box: {on: box, run: 'systemctl show --value --property=SubState beacon | grep -x running'}\n"
)
NO_PROBE = (MANIFEST, BEACON_PROBE, "")
INDEXER = "import time\n\nimport a_library_that_nobody_installs\n\nwhile True:\n    time.sleep(60)\n"
NOTES_CHECK = """\
test -e words.list && exit 0
echo 'error: could not read words.list: No such file or directory' >&2
echo 'fatal error: the start was given up' >&2
exit 1
"""


def unit(name, settings, options="state: started"):
    text = f"[Service]\n{settings}\n\n[Install]\nWantedBy=multi-user.target\n"
    return [
        (f"files/etc/systemd/system/{name}.service", None, text),
        *tasks(f"systemd: {{name: {name}, enabled: true, daemon_reload: true, {options}}}"),
    ]


def script(name, start):
    """A script of init.d, which is enabled and started."""
    header = f"### BEGIN INIT INFO\n# Provides: {name}\n# Default-Start: 2 3 4 5\n# Default-Stop:\n### END INIT INFO"
    return [
        (f"{name}.sh", None, f'#!/bin/sh\n{header}\n[ "$1" = start ] || exit 0\n{start}\n'),
        *tasks(
            f'copy: {{src: {name}.sh, dest: /etc/init.d/{name}, mode: "0755"}}',
            f"shell: systemctl daemon-reload && systemctl enable {name} && systemctl start {name}",
        ),
    ]


def indexer(options):
    settings = "Type=exec\nExecStart=/usr/bin/python3 /usr/local/bin/notes-index\nRestart=on-failure"
    return [("files/usr/local/bin/notes-index", None, INDEXER), *unit("notes-index", settings, options)]


def schedule(calendar):
    """Edits a timer, and does not tell systemd."""
    timer = "/etc/systemd/system/notes-count.timer"
    return tasks(f"lineinfile: {{path: {timer}, regexp: ^OnCalendar, line: 'OnCalendar={calendar}'}}")


CHANGES = {
    "timer-typo": schedule("Mon..Sun*-*-* 03:30"),
    "new-schedule": schedule("Mon..Sun *-*-* 03:30"),
    # A new unit, the daemon of an old script and that of a new one. None of them has a probe.
    "three-die": [
        *indexer("state: started"),
        ("files/usr/local/bin/beacon", "SOCK_DGRAM", "SOCK_DATAGRAM"),
        NO_PROBE,
        *script("mirror", "/usr/bin/python3 -m no_such_module &"),
    ],
    "dies-at-boot": indexer("masked: false"),
    # It stops and disables a service, and adds programs that end well.
    "retired": [
        NO_PROBE,
        ("site.yml", "enable filter notes beacon", "enable filter notes"),
        ("site.yml", "restart filter notes beacon", "restart filter notes"),
        *tasks("shell: systemctl stop beacon && systemctl disable beacon"),
        *unit("warm-up", "ExecStart=/bin/sleep 8"),
        *unit("at-boot", "Type=oneshot\nExecStart=/bin/true", "masked: false"),
        *script("stamp", "date >/run/booted"),
        *tasks("user: {name: ann, groups: [sudo], create_home: false}"),
    ],
    # It closes the UDP port, edits a setting that an old job reads, and adds two jobs that do not work.
    "untried": [
        ("files/usr/local/bin/filter", "--dport 7007", "--dport 7070"),
        ("files/etc/notes.conf", "TITLE=Notes", "TITLE=Jottings"),
        ("files/etc/cron.d/second.stamp", None, "15 6 * * * root date >/run/second-stamp\n"),
        (
            "files/etc/cron.d/words",
            None,
            "25 6 * * * root /usr/bin/curl -o /run/words https://words.example.org/list\n",
        ),
    ],
    "two-errors": [
        ("files/usr/local/bin/notes-check", None, NOTES_CHECK),
        (
            "files/etc/systemd/system/notes.service",
            "ExecStart=",
            "ExecStartPre=/bin/sh /usr/local/bin/notes-check\nExecStart=",
        ),
    ],
}
