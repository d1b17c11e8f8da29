"""Finds the OpenTofu roots that the lab can apply, and the folders of Vault's policies."""

import re
from pathlib import Path

from .. import hcl
from ..kube import Failure
from .tree import ASIDE, Repositories

#: What OpenTofu takes for an empty value of these types.
EMPTY = {"list": "[]", "set": "[]", "tuple": "[]", "map": "{}", "object": "{}", "number": "0", "bool": "false"}


class Roots:
    def __init__(self, repositories: Repositories) -> None:
        self.top, self.repositories = repositories.top, repositories
        self.of_vault: list[str] = []
        self.of_postgres: list[str] = []
        #: The reason for each root that cannot be applied.
        self.left_out: dict[str, str] = {}
        #: A value for each variable that has none.
        self.variables: dict[str, str] = {}
        self.blocks: list[hcl.Block] = []
        for folder in sorted({file.parent for pattern in ("*.tf", "*.hcl") for file in self.top.rglob(pattern)}):
            name = str(folder.relative_to(self.top))
            if ASIDE.search(name.removeprefix("clones/") + "/") and name != ".":
                continue
            if any(folder.glob("*.tf")):
                self.consider(folder, name)
            elif has_policies(folder):
                self.of_vault.append(name)

    def consider(self, folder: Path, name: str) -> None:
        own = hcl.blocks_in(folder)
        # A module has neither.
        if not any(one.kind == "provider" or (one.kind == "terraform" and "backend" in one.body) for one in own):
            return
        try:
            found = hcl.with_modules(folder, lambda url: self.repositories.locate(url, by_path=True))
        except Failure as error:
            self.left_out[name] = str(error).replace("repository of `gitops.repositories`", "clone beside this one")
            return
        blocks = [block for part in found.values() for block in part]
        used = hcl.providers(blocks)
        if others := used - hcl.PROVIDERS.keys():
            self.left_out[name] = f"the lab has no provider {', '.join(sorted(others))}"
        elif used & {"postgresql", "vault"}:
            (self.of_postgres if "postgresql" in used else self.of_vault).append(name)
            self.blocks += blocks
            self.variables |= unset_variables(folder, own)

    @property
    def has_roles(self) -> bool:
        """Whether pods can log in to Vault."""
        return any(block.labels[:1] == ["vault_kubernetes_auth_backend_role"] for block in self.blocks)


def has_policies(folder: Path) -> bool:
    """Beside a root, they are read by OpenTofu."""
    texts = [file.read_text(errors="replace") for file in folder.glob("*.hcl") if file.is_file()]
    return all(re.search(r'^path\s+"', text, re.MULTILINE) for text in texts) and not any(folder.parent.glob("*.tf"))


def unset_variables(folder: Path, blocks: list[hcl.Block]) -> dict[str, str]:
    files = [*folder.glob("terraform.tfvars"), *folder.glob("*.auto.tfvars")]
    given = re.findall(r"^([\w-]+)\s*=", "\n".join(file.read_text(errors="replace") for file in files), re.MULTILINE)
    found = {}
    for block in blocks:
        if block.kind == "variable" and block.labels and block.labels[0] not in given:
            if not re.search(r"(^|\s)default\s*=", block.body):
                kind = re.search(r"\btype\s*=\s*(\w+)", block.body)
                found[block.labels[0]] = EMPTY.get(kind[1] if kind else "", "stand-in")
    return found
