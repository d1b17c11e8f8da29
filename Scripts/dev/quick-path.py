#!/usr/bin/env python3
"""quick-path.py: prints a PATH with only Swift, and the programs that a new Debian has after the set-up of `make test`.

The quick tests run with it. So a test that needs another program fails on each host, and not only on a new one.
"""

import shutil
import subprocess
from pathlib import Path

TOP = Path(__file__).resolve().parents[2]
LINKS = TOP / ".build/quick-programs"


def lines(*command: str | Path) -> list[str]:
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout.splitlines()


def packages() -> set[str]:
    """What each Debian has, what the set-up installs, and all that these depend on."""
    known = lines("dpkg-query", "--show", "--showformat=${Package} ${db:Status-Status} ${Priority}\n")
    installed = {line.split()[0] for line in known if " installed " in line}
    required = [line.split()[0] for line in known if line.endswith(" installed required")]
    wanted = lines(TOP / "Scripts/setup.sh", "--quick-tests", "--list")
    needed = lines("apt-cache", "depends", "--recurse", "--installed", "--important", *required, *wanted)
    return installed.intersection(needed)


def main() -> None:
    # Links are resolved, since a package lists no alternative such as `awk`, and may list /bin for /usr/bin.
    programs = {Path(file).resolve() for file in lines("dpkg-query", "--listfiles", *packages()) if "bin/" in file}
    shutil.rmtree(LINKS, ignore_errors=True)
    LINKS.mkdir(parents=True)
    for program in Path("/usr/bin").iterdir():
        if program.resolve() in programs:
            (LINKS / program.name).symlink_to(program)
    # The set-up has required Swift.
    print(f"{LINKS}:{Path(shutil.which('swift') or 'swift').resolve().parent}")


if __name__ == "__main__":
    main()
