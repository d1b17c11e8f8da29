"""Prints the most memory that each container of a pod on this machine has needed so far, in bytes, as JSON.

It needs no cgroup. The pages of files are left out, since the kernel drops them before it kills a process.
"""

import contextlib
import glob
import json
import os
import re
from collections import Counter
from pathlib import Path

BUNDLES = ("/run/containerd/*.task/k8s.io/*", "/run/*/containerd/*.task/k8s.io/*")


def peak_of(process: Path) -> int:
    """Its share of the memory that it has now, and what it has given back since its peak."""
    text = (process / "status").read_text() + (process / "smaps_rollup").read_text()
    sizes = Counter({name: int(size) for name, size in re.findall(r"(?m)^(\w+):\s+(\d+) kB", text)})
    own = sizes["Pss_Anon"] + sizes["Pss_Shmem"] if "Pss_Anon" in sizes else sizes["RssAnon"]
    return 1024 * (own + sizes["VmHWM"] - sizes["VmRSS"])


def main() -> dict[str, int]:
    by_namespace = Counter[str]()
    for process in Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError):
            by_namespace[os.readlink(process / "ns/mnt")] += peak_of(process)
    peaks: dict[str, int] = {}
    for bundle in (Path(one) for pattern in BUNDLES for one in glob.glob(pattern)):
        with contextlib.suppress(OSError, KeyError, ValueError):
            labels = json.loads((bundle / "config.json").read_text())["annotations"]
            container, namespace = (
                labels[f"io.kubernetes.cri.{key}"] for key in ("container-name", "sandbox-namespace")
            )
            name = f"container {container} in namespace {namespace}"
            if peak := by_namespace[os.readlink(f"/proc/{int((bundle / 'init.pid').read_text())}/ns/mnt")]:
                peaks[name] = max(peak, peaks.get(name, 0))
    return peaks


if __name__ == "__main__":
    print(json.dumps(main()))
