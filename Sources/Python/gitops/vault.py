"""Gives Vault the project's policies and stand-ins, and checks that each app can read its secrets."""

import http.client
import json
import os
import re
import shutil
import tempfile
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from .kube import NODE, Failure, Kube, Object, dig, eventually
from .project import LAB, STATE, Project, digest, run

VSO = "secrets.hashicorp.com/v1beta1"
PROVIDERS = Path("/tools/prefix/plugins")


def root_token() -> str:
    return str(json.loads(Path("/safe/cluster-keys.json").read_text())["root_token"])


def request(path: str, body: Object | None = None, token: str | None = None) -> Any:
    connection = http.client.HTTPConnection(NODE, 8200, timeout=30)
    try:
        headers = {"X-Vault-Token": root_token() if token is None else token}
        connection.request("GET" if body is None else "POST", f"/v1/{path}", json.dumps(body), headers)
        response = connection.getresponse()
        answer = json.loads(response.read() or "{}")
    except OSError as error:
        raise Failure(f"Vault does not answer: {error}") from None
    if response.status >= 400:
        raise Failure(f"Vault, {path}: {' '.join(' '.join(answer['errors']).split()) or response.reason}")
    return answer


def account_token(kube: Kube, namespace: str, account: str, **spec: Any) -> str:
    url = f"/api/v1/namespaces/{namespace}/serviceaccounts/{account}/token"
    return str(kube.request("POST", url, {"spec": spec})["status"]["token"])


def inputs(project: Project) -> Any:
    """All that `configure` reads. A module may be anywhere in the repositories."""
    files = [file for folder in project.vault_folders for file in (LAB / folder).rglob("*") if file.is_file()]
    if files:
        files += [*LAB.rglob("*.tf"), *LAB.rglob("*.hcl")]
    return [project.stand_ins["vault"], project.vault_folders, {str(file): file.read_bytes() for file in files}]


def configure(kube: Kube, project: Project) -> None:
    folders = [LAB / folder for folder in project.vault_folders]
    code = "\n".join(file.read_text() for folder in folders for file in folder.rglob("*.tf"))
    enables_logins = re.search(r'resource "vault_auth_backend"[^}]*type\s*=\s*"kubernetes"', code)
    if not enables_logins and "kubernetes/" not in request("sys/auth")["data"]:
        request("sys/auth/kubernetes", {"type": "kubernetes"})
    for folder in folders:
        if any(folder.glob("*.tf")):
            apply_tofu(folder)
        else:
            for policy in folder.glob("*.hcl"):
                request(f"sys/policies/acl/{policy.stem}", {"policy": policy.read_text()})
    reviewer = account_token(kube, "kube-system", "vault", expirationSeconds=365 * 86400)
    # The user's own settings name production's cluster.
    cluster = {"kubernetes_host": f"https://{NODE}:6443", "kubernetes_ca_cert": kube.authority}
    for mount, method in request("sys/auth")["data"].items():
        if method["type"] == "kubernetes":
            request(f"auth/{mount}config", cluster | {"disable_local_ca_jwt": True, "token_reviewer_jwt": reviewer})
    for place, values in project.stand_ins["vault"].items():
        mount = place.split("/")[0]
        if f"{mount}/" not in request("sys/mounts")["data"]:
            request(f"sys/mounts/{mount}", {"type": "kv", "options": {"version": "2"}})
        put(place, values)


def put(place: str, values: Object) -> None:
    mount, _, name = place.partition("/")
    if dig(request("sys/mounts"), "data", f"{mount}/", "options", "version") != "2":
        request(place, values)
    else:
        # A new mount refuses writes for a moment.
        eventually(f"Vault takes {place}", lambda: request(f"{mount}/data/{name}", {"data": values}), 20)


def apply_tofu(root: Path) -> None:
    """Applies a copy of an OpenTofu root, with the lab's Vault, provider and state in place of production's."""
    name = root.relative_to(LAB)
    with tempfile.TemporaryDirectory() as scratch:
        copy = Path(shutil.copytree(LAB, f"{scratch}/lab", symlinks=True, copy_function=shutil.copyfile))
        provider = {"vault": {"source": "registry.terraform.io/hashicorp/vault"}}
        for file in list(copy.rglob("*.tf")):
            file.write_text(without_provider(file.read_text()))
            settings: Object = {"required_providers": provider}
            if file.parent == copy / name:
                settings["backend"] = {"local": {"path": str(STATE / f"{digest(name)}.tfstate")}}
            file.with_name("sandbox_override.tf.json").write_text(json.dumps({"terraform": settings}))
        (copy / name / ".terraform.lock.hcl").unlink(missing_ok=True)
        variables = os.environ | {"VAULT_TOKEN": root_token(), "TF_INPUT": "0", "TF_CLI_ARGS": "-no-color"}
        try:
            run("tofu", "init", f"-plugin-dir={PROVIDERS}", cwd=copy / name, env=variables)
            run("tofu", "apply", "-auto-approve", cwd=copy / name, env=variables)
        except Failure as error:
            raise Failure(f"{name}: {error}") from None


def without_provider(code: str) -> str:
    """An override file cannot remove a provider's login, so its block is blanked. Line numbers stay."""
    block = r'^provider\s+"vault"\s*\{(?:[^\n]*\}[ \t]*$|.*?^\})'
    return re.sub(block, lambda match: "\n" * match[0].count("\n"), code, flags=re.MULTILINE | re.DOTALL)


@dataclass(frozen=True, order=True)
class Access:
    """A path that a service account must be able to read."""

    namespace: str
    account: str
    mount: str
    role: str
    path: str
    audiences: tuple[str, ...] = ()


def accesses(kube: Kube, pods: list[Object]) -> Iterator[Access]:
    """What the objects of the Secrets Operator, and the annotations for the agent injector, ask for."""
    logins = {"{namespace}/{name}".format(**item["metadata"]): item for item in kube.all(VSO, "VaultAuth")}
    for item in kube.all(VSO, "VaultStaticSecret") + kube.all(VSO, "VaultDynamicSecret"):
        spec, namespace = item.get("spec", {}), item["metadata"]["namespace"]
        reference = spec.get("vaultAuthRef", "default")
        login = dig(logins.get(reference if "/" in reference else f"{namespace}/{reference}"), "spec")
        if user := dig(login, "kubernetes"):
            path = f"{spec.get('mount')}/{'data/' if spec.get('type') == 'kv-v2' else ''}{spec.get('path')}"
            account, mount = user.get("serviceAccount", "default"), f"auth/{login.get('mount', 'kubernetes')}"
            yield Access(namespace, account, mount, user.get("role", ""), path, tuple(user.get("audiences", [])))
    for pod in pods:
        notes = pod["metadata"].get("annotations", {})
        for key, path in notes.items():
            if key.startswith("vault.hashicorp.com/agent-inject-secret-") and path:
                mount = notes.get("vault.hashicorp.com/auth-path", "auth/kubernetes")
                role = notes.get("vault.hashicorp.com/role", "")
                yield Access(pod["metadata"]["namespace"], pod["spec"]["serviceAccountName"], mount, role, path)


def refusals(kube: Kube, pods: list[Object]) -> Iterator[str]:
    """Logs in as each app. A running pod has its secrets already, and would fail only at its next start."""
    for access in sorted(set(accesses(kube, pods))):
        try:
            jwt = account_token(kube, access.namespace, access.account, audiences=access.audiences)
            login = request(f"{access.mount}/login", {"role": access.role, "jwt": jwt}, token="")["auth"]
            token = {"token": login["client_token"]}
            allowed = request("sys/capabilities", token | {"paths": [access.path]})["capabilities"]
            request("auth/token/revoke", token)
            if "read" not in allowed:
                raise Failure(f"no policy of role {access.role} allows it ({', '.join(login['policies'])})")
        except Failure as error:
            yield f"service account {access.namespace}/{access.account} cannot read {access.path} in Vault: {error}"
