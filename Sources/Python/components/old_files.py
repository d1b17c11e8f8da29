"""old_files.py plant|collect: puts old files beside a lab's young ones, and then says which of them a job has deleted.

`plant` reads a JSON object with the paths of some files for each label. `collect` removes the planted files that are
left, and prints for each label the age in days of the youngest one that is gone.
"""

import contextlib
import json
import os
import sys
import time
from pathlib import Path

AGES = (2, 4, 8, 15, 22, 31, 46, 61, 91, 121, 181, 366, 731, 1827, 4000)
MOST_MODELS, MOST_BYTES = 40, 1 << 16
PLANTED = Path("/run/drill-old-files")


def models(paths: list[str]) -> list[Path]:
    """One file for each folder and each suffix, from all over the tree."""
    kinds = list({(path.parent, path.suffix): path for path in map(Path, sorted(paths))}.values())
    return kinds[:: 1 + len(kinds) // MOST_MODELS]


def plant_beside(model: Path, days: int) -> Path:
    """Its name begins and ends as the model's, so that a job's pattern takes both."""
    copy, found = model.with_stem(f"{model.stem}-{days}-days-old"), model.stat()
    with model.open("rb") as source, copy.open("xb") as target:
        target.write(source.read(MOST_BYTES))
    os.chown(copy, found.st_uid, found.st_gid)
    copy.chmod(found.st_mode)
    moment = time.time() - days * 86400 - 3600
    os.utime(copy, (moment, moment))
    return copy


def plant(paths_by_label: dict[str, list[str]]) -> None:
    planted = []
    for label, paths in paths_by_label.items():
        for model in models(paths):
            # A file may be gone by now, or lie on a file system that is read-only.
            with contextlib.suppress(OSError):
                for days in AGES:
                    planted.append((label, days, str(plant_beside(model, days))))
    PLANTED.write_text(json.dumps(planted))


def collect() -> dict[str, int]:
    youngest: dict[str, int] = {}
    for label, days, path in json.loads(PLANTED.read_text()):
        try:
            os.unlink(path)
        except FileNotFoundError:
            youngest[label] = min(days, youngest.get(label, days))
    return youngest


if __name__ == "__main__":
    if sys.argv[1] == "plant":
        plant(json.load(sys.stdin))
    else:
        print(json.dumps(collect()))
