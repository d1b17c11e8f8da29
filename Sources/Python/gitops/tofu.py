"""Applies the project's OpenTofu roots to the lab's Vault and PostgreSQL, in an order that works."""

import json
import os
import re
import shutil
import subprocess
import tempfile
from collections.abc import Callable
from pathlib import Path

from . import hcl, postgres, vault
from .kube import Failure, Object
from .project import LAB, STATE, Project, Remote, digest, recall, remembered

PLUGINS = Path("/tools/prefix/plugins")
#: Such an error may end when an Application is up, for example the pgbouncer through which Vault connects.
UNREACHABLE = re.compile(r"dial tcp|no such host|connection refused|hostname resolving|server misbehaving")


class Root:
    """A root with its modules, as they are in the working trees now."""

    def __init__(self, name: str, project: Project) -> None:
        self.name, self.project, self.folder = name, project, (LAB / name).resolve()
        try:
            self.blocks = hcl.with_modules(self.folder, self.locate)
            self.mistake = self.lacking()
        except Failure as error:
            self.blocks, self.mistake = {}, str(error)

    def locate(self, url: str) -> Path | None:
        """OpenTofu often reaches the forge by another name than Argo CD, so the repository's path is enough."""
        remote = Remote.parse(url)
        alike = (own for own in self.project.repositories if remote and own.remote.path == remote.path)
        own = self.project.repository(url) or next(alike, None)
        return own.folder if own else None

    @property
    def all_blocks(self) -> list[hcl.Block]:
        return [block for found in self.blocks.values() for block in found]

    def lacking(self) -> str | None:
        used = hcl.providers(self.all_blocks)
        if others := used - hcl.PROVIDERS.keys():
            return f"the lab has no provider {', '.join(sorted(others))}; remove this root from `apply`"
        if "postgresql" in used and not self.project.has_postgres:
            return "it needs PostgreSQL; add `gitops.postgres` to the manifest"
        return None

    @property
    def rank(self) -> tuple[bool, bool, str]:
        """A guess that saves attempts: databases first, then Vault's mounts, then what uses them."""
        kinds = {block.labels[0] for block in self.all_blocks if block.kind == "resource" and block.labels}
        return "postgresql_database" not in kinds, not kinds & {"vault_mount", "vault_auth_backend"}, self.name

    @property
    def inputs(self) -> str:
        """A root can read any file in its folders, and policies are often beside them."""
        files = [file for folder in self.blocks for file in folder.rglob("*")] + list(LAB.rglob("*.hcl"))
        contents = {str(file): file.read_bytes() for file in files if file.is_file()}
        return digest([contents, self.project.stand_ins["variables"], self.mistake])

    def apply(self) -> None:
        """Applies a copy, with the lab's servers, providers and state in place of production's."""
        if self.mistake:
            raise Failure(f"{self.name}: {self.mistake}")
        with tempfile.TemporaryDirectory() as scratch:
            copy = Path(shutil.copytree(LAB, f"{scratch}/lab", symlinks=True, copy_function=shutil.copyfile))
            for folder in filter(Path.is_dir, self.blocks):
                if not folder.is_relative_to(LAB):
                    raise Failure(f"{self.name}: one of its modules is outside the repositories")
                self.adapt(folder, copy / folder.relative_to(LAB))
            (copy / self.name / ".terraform.lock.hcl").unlink(missing_ok=True)
            self.run(copy / self.name, "init", f"-plugin-dir={PLUGINS}")
            self.run(copy / self.name, "apply", "-auto-approve")

    def adapt(self, folder: Path, copy: Path) -> None:
        """Writes an override file. It can change all but a provider's login, so those blocks are emptied."""
        for file in copy.glob("*.tf"):
            file.write_text(without_logins(file.read_text(errors="replace")))
        found = self.blocks[folder]
        declared = " ".join(block.body for block in found if block.kind == "terraform")
        used = hcl.providers(found) | set(re.findall(r"(\w+)\s*=", declared))
        settings: Object = {"required_providers": {n: {"source": at} for n, at in hcl.PROVIDERS.items() if n in used}}
        if folder == self.folder:
            settings["backend"] = {"local": {"path": str(STATE / f"{digest(Path(self.name))}.tfstate")}}
        modules = {
            block.labels[0]: {"source": f"./{os.path.relpath(hcl.module_folder(source, folder, self.locate), folder)}"}
            for block in found
            if block.kind == "module" and block.labels and (source := block.text("source"))
        }
        override = {"terraform": settings} | ({"module": modules} if modules else {})
        (copy / "sandbox_override.tf.json").write_text(json.dumps(override))

    def run(self, folder: Path, command: str, option: str) -> None:
        variables = {f"TF_VAR_{name}": value for name, value in self.project.stand_ins["variables"].items()}
        variables |= postgres.login(self.project) | {"VAULT_TOKEN": vault.root_token(), "TF_INPUT": "0"}
        result = subprocess.run(
            ["tofu", command, "-json", option], cwd=folder, env=os.environ | variables, capture_output=True, text=True
        )
        if result.returncode:
            raise Failure(first_error(result.stdout, self.name) or f"{self.name}: {' '.join(result.stderr.split())}")


def without_logins(code: str) -> str:
    """Leaves only the alias of each provider's block. Line numbers stay."""
    for block in reversed([block for block in hcl.blocks(code) if block.kind == "provider" and block.labels]):
        (start, end), alias = block.span, block.text("alias")
        rest = f'provider "{block.labels[0]}" {{ alias = "{alias}" }}' if alias else ""
        code = code[:start] + rest + "\n" * code.count("\n", start, end) + code[end:]
    return code


def first_error(output: str, root: str) -> str | None:
    """One line that begins with the file, from what OpenTofu prints with `-json`."""
    events = [json.loads(line) for line in output.splitlines() if line.startswith("{")]
    for error in (event["diagnostic"] for event in events if event["@level"] == "error" and "diagnostic" in event):
        place = root
        if at := error.get("range"):
            place = f"{os.path.normpath(Path(root, at['filename']))}:{at['start']['line']}"
            place = place if place.startswith(f"{root}/") else f"{root}, in {place}"
        words = " ".join(f"{error['summary']}: {error.get('detail', '')}".split()).removesuffix(":")
        if error["summary"] == "No value for required variable":
            words = f"{words.partition('. ')[0]}; add it to `variables` in stand-ins.yml"
        # Vault's client puts the whole request before the reason.
        return f"{place}: {re.sub(r'Error making API request.*?Errors: [*] ', '', words)[:400]}"
    return None


def in_working_order(names: list[str], apply: Callable[[str], None]) -> dict[str, str]:
    """Tries each, and those that have failed again after another has succeeded. Returns the errors that remain."""
    errors: dict[str, str] = {}
    waiting = list(names)
    while waiting:
        try:
            apply(name := waiting.pop(0))
        except Failure as error:
            errors[name] = str(error)
        else:
            errors.pop(name, None)
            waiting += [other for other in errors if other not in waiting]
    return errors


def roots(project: Project) -> list[Root]:
    found = [Root(name, project) for name in project.applied if any((LAB / name).glob("*.tf"))]
    return sorted(found, key=lambda root: root.rank)


def apply_changed(all_roots: list[Root], before_each: Callable[[], None]) -> None:
    """Applies the roots that have changed or failed. `errors` has the result."""
    named = {root.name: root for root in all_roots}

    def apply(name: str) -> None:
        # A root that is ended halfway must run again, also if its files go back to what they were.
        with remembered("applied roots") as applied:
            applied.pop(name, None)
        before_each()
        named[name].apply()
        with remembered("applied roots") as applied:
            applied[name] = named[name].inputs

    due = [name for name, root in named.items() if recall("applied roots").get(name) != root.inputs]
    failed = in_working_order(due, apply)
    with remembered("failed roots") as last:
        last.clear()
        last.update(failed)


def errors() -> list[str]:
    return list(recall("failed roots").values())
