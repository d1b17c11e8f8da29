"""The manual's Swift, and the package that a release has written, compile outside this package."""

import json
import re
import subprocess
from pathlib import Path

import pytest

TOP = Path(__file__).parents[2]
BUILD = TOP / ".build/debug"
RELEASED = TOP / "Tests/Released/swift-package"
#: What an example without imports takes for granted.
IMPORTS = "import DrillKit\nimport DrillTesting\nimport Testing\n"

EXAMPLES = {
    f"{page.stem}-{number}": code if code.lstrip().startswith("import ") else IMPORTS + code
    for page in [TOP / "README.md", *sorted((TOP / "docs").rglob("*.md"))]
    for number, code in enumerate(re.findall(r"(?ms)^ *```swift\n(.*?)^ *```", page.read_text()))
}


def errors_of(*files):
    """Without `-package-name`, the compiler sees only what is public."""
    # The modules of C that this package's own import: the host's libraries, and those of its dependencies.
    folders = [TOP / "Sources/Support", TOP / ".build/checkouts"]
    maps = [file for folder in folders for file in folder.glob("*/**/module.modulemap")]
    options = [word for file in maps for word in ("-Xcc", f"-fmodule-map-file={file}")]
    options += ["-swift-version", "6", "-module-name", "Outsider", "-module-cache-path", BUILD / "ModuleCache"]
    command = ["swiftc", "-typecheck", "-parse-as-library", "-I", BUILD / "Modules", *options, *files]
    ended = subprocess.run(command, capture_output=True, text=True)
    return ended.stderr if ended.returncode else ""


@pytest.mark.parametrize("name", EXAMPLES)
def test_an_example_of_the_manual_compiles(name, tmp_path):
    (file := tmp_path / "Example.swift").write_text(EXAMPLES[name])
    assert errors_of(file) == ""


def test_the_manual_has_examples():
    assert "README-0" in EXAMPLES and len(EXAMPLES) >= 3


def test_the_released_package_compiles_and_finds_its_products():
    assert errors_of(*RELEASED.glob("Tests/*.swift")) == ""
    (wanted,) = re.findall(r"dependencies: (\[.*?\])\.map", (RELEASED / "Package.swift").read_text())
    offered = re.findall(r'\.(?:library|executable)\(name: "([^"]+)"', (TOP / "Package.swift").read_text())
    assert set(json.loads(wanted)) <= set(offered)


def test_a_name_of_the_package_is_out_of_reach(tmp_path):
    (file := tmp_path / "Example.swift").write_text(IMPORTS + "func look(at one: DrillCase) { _ = one.needs }\n")
    assert "'needs' is inaccessible due to 'package' protection level" in errors_of(file)
