"""The VM's side of ../backups.sh.

backups.py patterns PROJECT    prints the patterns under `realBackups` in the project's manifests
backups.py receive JOB OUTPUT  gives a job the files of the archive on stdin, and git's settings for them
"""

import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

from manifests import manifests, values
from wire import encode_list

JOBS = Path(__file__).resolve().parents[1] / "jobs"


def patterns(project: Path) -> Iterator[str]:
    for _, manifest in manifests(project):
        yield from values(manifest, "drills", "*", "cases", "realBackups", "*", "newest")


def receive(job: Path, output: str) -> None:
    """The files keep their times, by which their age is judged."""
    folder = job / "backups"
    folder.mkdir(mode=0o700)
    subprocess.run(
        ["tar", "--extract", "--directory", folder, "--warning=no-unknown-keyword", "--no-same-owner"], check=True
    )
    # A read-only folder could not be removed when the job ends.
    subprocess.run(["chmod", "-R", "u+rwX", folder], check=True)
    variables = ["GIT_CONFIG_COUNT=2"]
    for number, (key, value) in enumerate([("drills.backups", str(folder)), ("drills.backupOutput", output)]):
        variables += [f"GIT_CONFIG_KEY_{number}={key}", f"GIT_CONFIG_VALUE_{number}={value}"]
    with (job / "environment").open("ab") as environment:
        environment.write(encode_list(variables))


def main() -> None:
    match sys.argv[1:]:
        case ["patterns", project]:
            sys.stdout.buffer.write(encode_list(sorted(set(patterns(Path(project))))))
        case ["receive", job, output]:
            receive(JOBS / job, output)
        case _:
            sys.exit(__doc__)


if __name__ == "__main__":
    main()
