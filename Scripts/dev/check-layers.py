#!/usr/bin/python3
"""Fails if a module imports from a higher layer, or if Package.swift does not list exactly what the module imports."""

import json
import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

#: The folders of Sources, the lowest first.
LAYERS = ["Support", "Python", "Formats", "Judging", "Sandbox", "Lab", "Engine", "Features", "Programs"]
TOP = Path(__file__).resolve().parents[2]

Target = dict[str, Any]


def layer(target: Target) -> int:
    return LAYERS.index(Path(target["path"]).parts[1])


def problems(target: Target, modules: dict[str, Target]) -> Iterator[str]:
    imported = set()
    for file in sorted((TOP / target["path"]).rglob("*.swift")):
        for number, line in enumerate(file.read_text().splitlines(), 1):
            if (found := re.fullmatch(r"(?:@\w+ |public |package )*import (\w+)", line)) and found[1] in modules:
                imported.add(found[1])
                if (other := layer(modules[found[1]])) > layer(target):
                    yield f"{file.relative_to(TOP)}:{number}: {found[1]} is in the higher layer {LAYERS[other]}"
    listed = {one["byName"][0] for one in target["dependencies"] if "byName" in one}
    # A program is listed so that it is built too.
    libraries = {name for name in listed if modules[name]["type"] != "executable"}
    for name in sorted(imported - listed):
        yield f"Package.swift: {target['name']} imports {name}; add it to the dependencies"
    for name in sorted(libraries - imported):
        yield f"Package.swift: {target['name']} does not import {name}; remove it from the dependencies"


def main() -> int:
    package = json.loads(subprocess.check_output(["swift", "package", "dump-package"], cwd=TOP))
    modules = {one["name"]: one for one in package["targets"] if one["path"].startswith("Sources/")}
    found = [problem for target in modules.values() for problem in problems(target, modules)]
    for problem in found:
        print(problem, file=sys.stderr)
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main())
