"""real_cron.py CRON: asks that program which schedules fire at which minutes. Run it only in an isolation.

The input is a JSON list with the schedules and the minutes. The output lists, for each minute, the indices that fired.
Cron sees a frozen clock from libfaketime. After a jump of more than three hours, it runs the jobs of the new minute.
"""

import glob
import json
import os
import signal
import subprocess
import sys
import time
from pathlib import Path

CLOCK, FIRED = Path("/run/clock"), Path("/run/fired")


def show(minute):
    Path("/run/next").write_text(f"{minute}\n")
    os.replace("/run/next", CLOCK)


def is_idle(cron):
    state = Path(f"/proc/{cron.pid}/stat").read_text().split()[2]
    return state == "S" and not Path(f"/proc/{cron.pid}/task/{cron.pid}/children").read_text()


def wait(cron, word):
    """Waits until a job has written that word, and all others have ended."""
    deadline = time.monotonic() + 30
    while not (word in FIRED.read_text().split() and is_idle(cron)):
        assert time.monotonic() < deadline, f"cron has not run the job `{word}`"
        # This signal only ends its sleep.
        cron.send_signal(signal.SIGCHLD)
        time.sleep(0.01)


def main(program, schedules, minutes):
    for folder in "/etc/cron.d", "/etc/pam.d", "/var/spool/cron/crontabs":
        os.makedirs(folder)
    os.symlink("/run", "/var/run")
    Path("/etc/pam.d/cron").write_text(
        "".join(f"{one} required pam_permit.so\n" for one in ("auth", "account", "session"))
    )
    # Cron ignores a whole table with one wrong line, so each schedule gets its own.
    for name, schedule in [*enumerate(schedules), ("boot", "@reboot"), ("always", "* * * * *")]:
        Path(f"/etc/cron.d/{name}").write_text(f"{schedule} root echo {name} >>{FIRED}\n")
    FIRED.touch()
    show("2020-01-01 00:00:00")
    (library,) = glob.glob("/usr/lib/*/faketime/libfaketime.so.1")
    variables = {"LD_PRELOAD": library, "FAKETIME_TIMESTAMP_FILE": str(CLOCK), "FAKETIME_NO_CACHE": "1"}
    cron = subprocess.Popen([program, "-f"], env=variables, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL)
    try:
        wait(cron, "boot")
        answers = []
        for minute in minutes:
            FIRED.write_text("")
            show(minute)
            wait(cron, "always")
            answers.append([int(word) for word in FIRED.read_text().split() if word.isdigit()])
        print(json.dumps(answers))
    finally:
        cron.kill()


if __name__ == "__main__":
    main(sys.argv[1], *json.load(sys.stdin))
