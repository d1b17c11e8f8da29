"""install.py PREFIX PLACE CACHE [--dry-run] SPEC...: installs these packages of conda-forge, and no others.

PLACE is the folder in which their programs will look for their files.
"""

import asyncio
import os
import sys
from pathlib import Path

import rattler  # type: ignore[import-not-found]  # installed beside this script just before it runs


async def install(prefix: Path, place: str, cache: Path, specs: list[str]) -> None:
    gateway = rattler.Gateway(cache_dir=cache / "index")
    platforms = [rattler.Platform.current(), "noarch"]
    records = []
    missing = []
    for spec in (one for one in specs if one != "--dry-run"):
        channels = await gateway.query(["conda-forge"], platforms, [spec], recursive=False)
        found = [record for channel in channels for record in channel]
        if found:
            records.append(max(found, key=lambda record: (record.build_number, record.file_name)))
        else:
            missing.append(spec)
    if missing:
        sys.exit(f"conda-forge lacks these for {platforms[0]}: {', '.join(missing)}")
    if "--dry-run" in specs:
        return
    await rattler.install(
        records, prefix, cache_dir=cache / "packages", alternative_target_prefix=place, show_progress=False
    )


if __name__ == "__main__":
    asyncio.run(install(Path(sys.argv[1]), sys.argv[2], Path(sys.argv[3]), sys.argv[4:]))
    # A thread of rattler may still call Python, and crashes it if it is shutting down (PyO3/pyo3-async-runtimes#40).
    os._exit(0)
