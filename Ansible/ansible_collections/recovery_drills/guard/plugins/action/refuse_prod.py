"""refuse_prod: stops a run of ansible-playbook that would reach prod, unless the command line says i_mean_prod=true.

    refuse_prod:                            # prod is 192.168.1.201-203, and what prod-networks.txt lists
      networks: [203.0.113.0/24]            # or the variable prod_networks
      names: ["*.example.org"]              # or prod_names
      files: [~/.example/terraform.tfstate] # or prod_files; Vault's key file in your home needs no entry

The task itself checks what is known when the play begins: the inventory, the variables and the play's text. From
then on, every task and lookup is checked as it is about to run, with its evaluated values. It connects to no host.

This is one file because it also works by itself, copied to action_plugins/ beside a playbook. The manual is
docs/reference/isolation.md in the repository of recovery-drills.
"""

from __future__ import annotations

import configparser
import errno
import fcntl
import hashlib
import ipaddress
import json
import os
import re
import shlex
import socket
import subprocess
import sys
import tempfile
import unicodedata
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import contextmanager, suppress
from dataclasses import asdict, dataclass
from fnmatch import fnmatchcase
from pathlib import Path
from typing import Any, NoReturn, Union
from urllib.parse import unquote, urlsplit

import yaml
from ansible import constants
from ansible.errors import AnsibleError
from ansible.module_utils.parsing.convert_bool import boolean
from ansible.plugins.action import ActionBase
from ansible.plugins.loader import action_loader, connection_loader, lookup_loader
from ansible.utils.display import Display
from ansible.utils.vars import load_extra_vars

Address = Union[ipaddress.IPv4Address, ipaddress.IPv6Address]
Values = Mapping[str, Any]

DEFAULT_NETWORKS = ["192.168.1.201/32", "192.168.1.202/32", "192.168.1.203/32"]
# Every sandbox mounts this file read-only.
SANDBOX_MARK = "/etc/drill-sandbox"


class CannotCheckError(Exception):
    """Something that decides where a task goes cannot be read. The message holds no secret."""


# Reading values

# What says what prod is, or where not to go, has to name prod.
EXEMPT_KEY = re.compile(r"prod_(networks|names|files)|(.*\.)?refuse_prod|no_proxy|NO_PROXY")
# IPv6 networks whose addresses end in an IPv4 address: mapped, compatible, translated, NAT64.
CARRIERS = [
    ipaddress.ip_network(net) for net in ("::ffff:0:0/96", "::/96", "::ffff:0:0:0/96", "64:ff9b::/96", "64:ff9b:1::/48")
]


def leaves(value: Any, key: str = "") -> Iterator[tuple[str, Any]]:
    """Yields each scalar within a value with the key that it stands under; keys are yielded too, under no key."""
    if isinstance(value, Mapping):
        for name in value:
            if not EXEMPT_KEY.fullmatch(str(name)):
                yield "", name
                yield from leaves(value[name], str(name))
    elif isinstance(value, (list, tuple, set)):
        for item in value:
            yield from leaves(item, key)
    elif value is not None:
        yield key, value


def normalized(text: str) -> str:
    """Returns the text as a URL parser would see it: without percent escapes and full-width characters."""
    return unicodedata.normalize("NFKC", unquote(text)).replace("\u3002", ".")


def addresses_in(text: str) -> Iterator[tuple[str, Address]]:
    """Yields each part of the text that can be read as an address, in any notation, with that address."""
    for word in re.findall(r"[0-9A-Za-z:.]+", text):
        for part in (part.rstrip(".") for part in word.split(":") if part[:1].isdigit()):
            # 10.5 is the address 10.0.0.5 only where a host is expected, and there the resolver reads it so.
            if part.count(".") in (0, 3):
                # C reads a number with a leading zero as octal, other programs as decimal.
                for form in (part, re.sub(r"(^|\.)0+(?=\d)", r"\1", part)):
                    with suppress(OSError):
                        yield part, ipaddress.ip_address(socket.inet_aton(form))
        if word.count(":") > 1:
            for form in (word, word.rpartition(":")[0]):
                with suppress(ValueError):
                    yield form, ipaddress.ip_address(form)


def equivalents(address: Address) -> Iterator[Address]:
    """Yields the address, and the IPv4 address that it contains, if any."""
    yield address
    if isinstance(address, ipaddress.IPv6Address):
        if address.sixtofour:
            yield address.sixtofour
        if any(address in net for net in CARRIERS):
            yield ipaddress.IPv4Address(int(address) & 0xFFFFFFFF)


RESOLVER = """
import contextlib, socket, sys
with contextlib.suppress(OSError, UnicodeError):
    for entry in socket.getaddrinfo(sys.stdin.buffer.read().decode(), None, type=socket.SOCK_STREAM):
        print(entry[4][0].partition("%")[0])
"""


def resolve(name: str) -> list[Address]:
    """Returns the addresses that a name has on this machine; a name that does not resolve leads nowhere."""
    with suppress(ValueError):
        return [ipaddress.ip_address(name)]
    # Ansible's workers are forks, and macOS may abort a fork that calls the system's resolver. A new program is safe.
    command = [sys.executable, "-I", "-S", "-c", RESOLVER]
    try:
        found = subprocess.run(command, input=name.encode(), capture_output=True, timeout=60, check=True)
    except (OSError, subprocess.SubprocessError):
        raise CannotCheckError(f"{sys.executable} failed to look up a host's name, or took more than 60 s") from None
    return [ipaddress.ip_address(line) for line in found.stdout.decode().split()]


def shell_words(command: str) -> list[str]:
    """Splits a command into words and operators, roughly where its quotes do not pair, as in a here-document."""
    lexer = shlex.shlex(command.replace("\\\n", " ").replace("\n", " ; "), posix=True, punctuation_chars=True)
    lexer.whitespace_split, lexer.commenters = True, ""
    try:
        return list(lexer)
    except ValueError:
        return re.findall(r"[^\s'\";&|<>()]+|[;&|<>()]", command)


def command_of(arguments: Values) -> list[str]:
    """Returns the words of the command that a task runs, if it runs one."""
    words = [str(word) for _, word in leaves(arguments.get("argv"))]
    for key in ("_raw_params", "cmd", "command"):
        for _, line in leaves(arguments.get(key)):
            words += shell_words(str(line))
    return words


def read_configuration(path: Path, parse: Callable[[str], Any]) -> Any:
    """Returns a client's parsed configuration, or None if there is no such file."""
    try:
        return parse(path.read_text(errors="replace"))
    except OSError as error:
        # A name that is too long is no name, but the file's content.
        if error.errno in (errno.ENOENT, errno.ENOTDIR, errno.EISDIR, errno.ENAMETOOLONG):
            return None
        raise CannotCheckError(f"{path} cannot be read: {error.strerror}") from None
    except (ValueError, yaml.YAMLError, configparser.Error) as error:
        # The parser's own message quotes the line, which may hold a key.
        mark = getattr(error, "problem_mark", None)
        line = mark.line + 1 if mark else getattr(error, "lineno", 1)
        raise CannotCheckError(f"{path}:{line} cannot be parsed") from None


def parse_ini(text: str) -> configparser.RawConfigParser:
    """Parses a file such as PostgreSQL's pg_service.conf."""
    parser = configparser.RawConfigParser(strict=False)
    parser.read_string(text)
    return parser


@dataclass
class Policy:
    """What prod is, and whether this run may reach it."""

    networks: list[str]
    names: list[str]
    files: list[str]
    sandbox: str | None
    meant: bool

    @property
    def lifted(self) -> bool:
        """Whether the run may reach prod."""
        return self.meant and not self.sandbox

    @property
    def advice(self) -> str:
        """What to do about a refusal."""
        if self.sandbox:
            return f"This is a sandbox ({self.sandbox}): i_mean_prod does not count here. Take the address out."
        return "Point the play at the sandbox, or, if prod is what you mean, say so: -e i_mean_prod=true."


@dataclass
class Process:
    """The environment and the working folders of a program that a task starts on the controller."""

    environment: Mapping[str, str]
    folders: list[Path]

    def paths(self, text: str) -> list[Path]:
        """Returns the files that the text could name for that program."""
        text = re.sub(r"^~(?=/|$)", "${HOME}", text)
        text = re.sub(r"\$\{?(\w+)\}?", lambda match: self.environment.get(match[1], match[0]), text)
        return list(dict.fromkeys(folder / os.path.expanduser(text) for folder in self.folders))


# Checking destinations

URL = re.compile(r"\b[a-z][a-z0-9+]{1,20}://[^\s'\"<>]+", re.IGNORECASE)
HOST_KEY = re.compile(r"(.*_|pg)?(hosts?|hostname|hostaddr|servers?|addr|address|endpoint|proxy)", re.IGNORECASE)
HOST_OPTION = re.compile(
    r"(?:(?<!\S)(?:-h|-H|--host|--server|--address) |(?:host|hostaddr|server|addr|address)=)([\w.,:\[\]-]+)",
    re.IGNORECASE,
)
# As scp, rsync and git write a file on another host.
REMOTE_PATH = re.compile(r"((?:[\w.-]+@)?\w[\w.-]*):(?!//)")
# Names in these are not resolved: a secret must not be sent to a name server, and a file may have hundreds.
UNRESOLVED_KEY = re.compile(r"content|block|.*(pass|passwd|password|secret|token|key)", re.IGNORECASE)
# The variables by which clients find their server.
CLIENT_VARIABLE = re.compile(
    r"(VAULT|BAO)_\w*(ADDR|PROXY)|K8S_AUTH_\w+|HELM_KUBE\w+|KUBERNETES_(MASTER|SERVICE_HOST)|ARGOCD_SERVER"
    r"|PG\w+|DATABASE_URL|(DOCKER|CONTAINER)_HOST|(?i:(https?|all)_proxy)"
)
SSH_ARGUMENTS = ("ssh_args", "ssh_common_args", "ssh_extra_args")
# These modules read or show a path, and change nothing there.
READING_MODULES = {"assert", "debug", "fail", "find", "include_vars", "set_fact", "slurp", "stat", "wait_for"}
READ_ARGUMENTS = {"src", "content", "block", "line", "creates", "removes", "chdir", "kubeconfig"}


class Check:
    """Collects the ways in which values lead to prod. A finding quotes the address, never the text around it."""

    def __init__(self, policy: Policy) -> None:
        self.policy = policy
        self.networks = [ipaddress.ip_network(net) for net in policy.networks]
        self.findings: dict[tuple[str, str], str] = {}
        self.resolved: dict[str, list[Address]] = {}
        self.ssh_calls: set[tuple[str, ...]] = set()

    def summary(self) -> str:
        """Returns the first findings on one line, which is empty if there are none."""
        found = list(self.findings.values())
        return "; ".join(found[:20]) + (f"; and {len(found) - 20} more" if len(found) > 20 else "")

    def report(self, where: str, word: str, what: str, rule: object) -> None:
        """Records a finding, once for each place and thing of prod."""
        self.findings.setdefault((where, what), f"{where} says `{word}`, prod's {what} (rule: {rule})")

    def address(self, where: str, word: str, address: Address) -> None:
        """Checks an address that the word stands for."""
        for value in equivalents(address):
            for net in self.networks:
                if value in net:
                    rule = "192.168.1.201-203" if str(net) in DEFAULT_NETWORKS else net
                    self.report(where, word, str(value), rule)

    def text(self, where: str, value: Any) -> None:
        """Checks every address and name that is written anywhere in a value."""
        # This leaves out vaulted values, whose password a run need not have until a task uses them.
        for leaf in (leaf for _, leaf in leaves(value) if isinstance(leaf, (str, int))):
            text = normalized(str(leaf))
            for word, address in addresses_in(text):
                self.address(where, word, address)
            for pattern in self.policy.names:
                for word in re.findall(r"\w(?:[\w.-]*\w)?", text.lower()):
                    if fnmatchcase(word, pattern):
                        self.report(where, word, "name", pattern)

    def host(self, where: str, name: str) -> None:
        """Checks a host's name or address, and what it resolves to."""
        name = normalized(name)
        self.text(where, name)
        if re.fullmatch(r"[\w:][\w.:-]*", name):
            if name not in self.resolved:
                self.resolved[name] = resolve(name)
            for address in self.resolved[name]:
                self.address(where, name, address)

    def endpoint(self, where: str, text: str) -> None:
        """Checks the hosts of a URL, or of a list such as `db1:5432,db2`."""
        scheme, _, rest = text.partition("://") if "://" in text else ("", "", text)
        self.text(where, text)
        for part in re.split(r"[/?#]", rest)[0].rpartition("@")[2].split(","):
            with suppress(ValueError):
                name = urlsplit("//" + part.strip()).hostname or ""
                self.host(where, name)
                if name and "ssh" in scheme:
                    self.ssh(where, ["ssh", "--", name])

    def values(self, prefix: str, values: Values) -> None:
        """Checks arguments or variables, and resolves the names that stand where a host is expected."""
        for name in (name for name in values if not EXEMPT_KEY.fullmatch(str(name))):
            where = "its command" if name == "_raw_params" else f"{prefix}{name}"
            for key, leaf in leaves(values[name], str(name)):
                text = str(leaf)
                self.text(where, text)
                if HOST_KEY.fullmatch(key):
                    self.endpoint(where, text)
                elif key == "repo" and (remote := REMOTE_PATH.match(text)):
                    self.endpoint(where, "ssh://" + remote[1])
                elif not UNRESOLVED_KEY.fullmatch(key):
                    for found in URL.findall(text) + HOST_OPTION.findall(text):
                        self.endpoint(where, found)

    def command(self, where: str, words: list[str]) -> None:
        """Checks the hosts that a command names by an option, or hands to ssh."""
        for found in HOST_OPTION.findall(" ".join(words)):
            self.endpoint(where, found)
        for index, word in enumerate(words):
            program = os.path.basename(word)
            if program in ("ssh", "scp", "sftp", "rsync", "git"):
                rest = words[index + 1 :]
                rest = rest[: next((n for n, later in enumerate(rest) if later[:1] in tuple(";&|<>()")), None)]
                if program == "ssh":
                    self.ssh(where, ["ssh", *rest])
                else:
                    for remote in filter(None, map(REMOTE_PATH.match, rest)):
                        self.ssh(where, ["ssh", "--", remote[1]])

    def ssh(self, where: str, call: list[str]) -> bool:
        """Checks the host that this call of ssh would reach, and those on the way; returns whether ssh could tell."""
        if tuple(call) in self.ssh_calls:
            return True
        self.ssh_calls.add(tuple(call))
        try:
            # With -G, ssh prints its configuration for the host instead of connecting.
            result = subprocess.run(
                [call[0], "-G", *call[1:]], stdin=subprocess.DEVNULL, capture_output=True, timeout=60, check=False
            )
        except FileNotFoundError:
            return True
        except subprocess.TimeoutExpired:
            raise CannotCheckError(f"{where}: `{call[0]} -G` did not finish within 60 s") from None
        settings = dict(re.findall(r"^(\w+) (.+)$", result.stdout.decode(errors="replace"), re.MULTILINE))
        self.host(f"{where}: ssh's HostName", settings.get("hostname", ""))
        configuration = [word for n, word in enumerate(call) if word.startswith("-F") or call[n - 1] == "-F"]
        for jump in filter(None, settings.get("proxyjump", "").split(",")):
            self.ssh(f"{where}: ssh's ProxyJump", [call[0], *configuration, "--", "ssh://" + jump])
        words, where = shell_words(settings.get("proxycommand", "")), f"{where}: ssh's ProxyCommand"
        self.command(where, words)
        for word in words:
            self.endpoint(where, word)
        return result.returncode == 0

    def clients(self, process: Process, arguments: Values) -> None:
        """Checks the servers that kubectl, vault, psql and docker would find by themselves on the controller."""
        variables = {name: value for name, value in process.environment.items() if CLIENT_VARIABLE.fullmatch(name)}
        self.values("the environment's ", variables)
        self.kubernetes(process, arguments, variables)
        self.postgres(process)
        self.docker(process)

    def kubernetes(self, process: Process, arguments: Values, variables: Values) -> None:
        """Checks each kubeconfig that a task could use."""
        settings = " ".join(f"{key}={leaf}" for key, leaf in leaves([arguments, variables]) if key)
        settings += " " + " ".join(command_of(arguments))
        chosen = set(re.findall(r"(?:context|cluster)[= ]([^\s'\"]+)", settings, re.IGNORECASE))
        named = re.findall(r"(?:--kubeconfig |kubeconfig(?:_path)?=)([^\s'\";]+)", settings, re.IGNORECASE)
        # A module's argument replaces the default. An option in a command may hold for only a part of the command.
        if arguments.get("kubeconfig"):
            named.append(str(arguments["kubeconfig"]) if isinstance(arguments["kubeconfig"], str) else "")
        else:
            named.append(process.environment.get("KUBECONFIG") or "~/.kube/config")
        for names in dict.fromkeys(named):
            self.kubeconfig([path for name in names.split(":") if name for path in process.paths(name)], chosen)

    def kubeconfig(self, paths: list[Path], chosen: set[str]) -> None:
        """Checks the clusters of the current and the chosen contexts, in files that kubectl would merge."""
        files = {path: read_configuration(path, yaml.safe_load) or {} for path in paths}
        try:
            current = [file["current-context"] for file in files.values() if file.get("current-context")][:1]
            names = chosen | set(current)
            contexts = [entry for file in files.values() for entry in file.get("contexts") or []]
            clusters = chosen | {entry["context"]["cluster"] for entry in contexts if entry["name"] in names}
            for path, file in files.items():
                for entry in file.get("clusters") or []:
                    if entry["name"] in clusters or not current:
                        for key in ("server", "proxy-url"):
                            self.endpoint(f"the kubeconfig {path}: {key}", entry["cluster"].get(key) or "")
        except (AttributeError, KeyError, TypeError):
            raise CannotCheckError(f"{':'.join(map(str, paths))} is not a kubeconfig") from None

    def postgres(self, process: Process) -> None:
        """Checks the host of the service that PGSERVICE names."""
        if service := process.environment.get("PGSERVICE"):
            paths = process.paths(process.environment.get("PGSERVICEFILE") or "~/.pg_service.conf")
            if folder := process.environment.get("PGSYSCONFDIR"):
                paths += process.paths(f"{folder}/pg_service.conf")
            for path in paths:
                services = read_configuration(path, parse_ini)
                if services and service in services:
                    self.values(f"PGSERVICE in {path}: ", services[service])

    def docker(self, process: Process) -> None:
        """Checks the host of Docker's current context."""
        for folder in process.paths(process.environment.get("DOCKER_CONFIG") or "~/.docker"):
            context = process.environment.get("DOCKER_CONTEXT")
            if not context and not process.environment.get("DOCKER_HOST"):
                context = (read_configuration(folder / "config.json", json.loads) or {}).get("currentContext")
            if context:
                path = folder / "contexts/meta" / hashlib.sha256(context.encode()).hexdigest() / "meta.json"
                endpoints = (read_configuration(path, json.loads) or {}).get("Endpoints", {})
                self.values(f"the Docker context {context}: ", endpoints)

    def writes(self, process: Process, arguments: Values) -> None:
        """Checks the paths that a task could write on the controller; a command could write any that it names."""
        # The second split finds the path in `of=PATH` and in `sh -c 'echo >PATH'`.
        command = [part for word in command_of(arguments) for part in (word, *re.split(r"[\s=<>;&|'\"()]+", word))]
        written = {key: value for key, value in arguments.items() if key not in READ_ARGUMENTS}
        words = {*command, *(str(leaf) for key, leaf in leaves(written) if key)}
        words = {word for word in words if word and not re.search(r"[\0\n]", word)}
        paths = {Path(os.path.realpath(path)) for word in words for path in process.paths(word)}
        names = words | {os.path.basename(word) for word in (*words, str(arguments.get("src", "")))} - {""}
        removes = arguments.get("state") == "absent" or bool({"rm", "mv"} & set(map(os.path.basename, command)))
        rules = {rule: rule for rule in self.policy.files}
        rules |= {str(file): "it has the keys of a Vault" for file in vault_key_files(paths)}
        for file, rule in rules.items():
            protected = Path(os.path.realpath(os.path.expanduser(file)))
            above = paths & set(protected.parents)
            # A folder and a name may be given apart, as in `cp keys.json FOLDER` and `cd FOLDER; tee keys.json`.
            for path in paths | {folder / name for folder in above for name in names}:
                if (
                    path.is_relative_to(protected)
                    or (removes and path in above)
                    or (bool(command) and protected.match(str(path)))
                    or (os.path.isfile(path) and protected.is_file() and path.samefile(protected))
                ):
                    self.findings["file", str(protected)] = f"it may write to prod's {protected} (rule: {rule})"


VAULT_KEY_FILE = "cluster-keys.json"
# What `vault operator init` and the API's sys/init answer.
VAULT_KEYS = re.compile(rb'(unseal_|recovery_)?keys_(b64|base64|hex)"?: *(\[\s*"|- )|(Unseal|Recovery) Key 1: ')


def vault_key_files(paths: set[Path]) -> set[Path]:
    """Returns the files in the operator's home that a task could reach by these paths, and that have a Vault's keys.

    They need no rule, since such a file is often the only copy. In a sandbox, the home and its keys are the lab's.
    """
    if os.path.lexists(SANDBOX_MARK):
        return set()
    home = Path(os.path.realpath(Path.home()))
    # A path may also be a folder, or have a wildcard.
    named = paths | {folder / VAULT_KEY_FILE for path in paths for folder in (path, path.parent)}
    files = {file for file in named if file.is_relative_to(home)} | set(home.glob(f".*/{VAULT_KEY_FILE}"))
    return {file for file in files if os.path.isfile(file) and (file.name == VAULT_KEY_FILE or has_vault_keys(file))}


def has_vault_keys(file: Path) -> bool:
    """Whether a file begins like the answer of a Vault that was initialised."""
    with suppress(OSError), file.open("rb") as stream:
        return bool(VAULT_KEYS.search(stream.read(4096)))
    return False


# Checking tasks and lookups as they are about to run

# Tasks on these connections run on another machine, with that machine's environment and files.
REMOTE_CONNECTIONS = {"ssh", "paramiko", "paramiko_ssh", "libssh", "winrm", "psrp"}
# Ansible's own lookups that neither start a program nor open a connection. Their results are checked where used.
OFFLINE_LOOKUP = re.compile(
    r"config|csvfile|dict|env|file|fileglob|first_found|indexed_items|ini|inventory_hostnames|items|list|nested"
    r"|random_choice|sequence|subelements|template|together|unvault|varnames|vars"
)
LARGEST_FILE_CHECKED = 256 * 1024


def short_name(plugin: object) -> str:
    """Returns a plugin's name without its collection."""
    return str(plugin).rpartition(".")[2]


def ssh_call(option: Callable[[str], Any], host: str) -> list[str]:
    """Returns how Ansible would call ssh for a host, as far as that decides where ssh goes."""
    call = [str(option("ssh_executable") or "ssh")]
    for key in SSH_ARGUMENTS:
        call += shlex.split(str(option(key) or ""))
    for flag, key in (("-l", "remote_user"), ("-p", "port")):
        call += [flag, str(option(key))] if option(key) else []
    return [*call, "--", host]


def check_connection(check: Check, action: Any, variables: Values) -> None:
    """Checks the host that a task is about to connect to."""
    connection, delegate = action._connection, action._task.delegate_to
    if delegate and delegate not in variables.get("groups", {}).get("all", []):
        check.host("delegate_to", str(delegate))
    if check.findings:
        return
    if short_name(connection.transport) == "ssh":
        host = str(connection.get_option("host") or action._play_context.remote_addr)
        check.host("its host", host)
        if not check.findings and not check.ssh(f"its host {host}", ssh_call(connection.get_option, host)):
            raise CannotCheckError(f"`ssh -G {host}` fails with this host's ssh arguments; run it to see why")
    elif short_name(connection.transport) != "local":
        check.values("its connection's ", connection._options)


def check_task(check: Check, action: Any, variables: Values) -> None:
    """Checks everything that tells a task where to go."""
    task, environment = action._task, dict[str, Any]()
    action._compute_environment_string(environment)
    # The guard's own arguments name prod.
    arguments = {} if short_name(task.action) == "refuse_prod" else dict(task.args)
    check_connection(check, action, variables)
    check.values("its argument ", arguments)
    check.values("its environment's ", environment)
    check.text("its vars", task.get_vars())
    check.command("its command", command_of(arguments))
    # `template` hands what it has rendered to `copy`.
    if short_name(action._load_name) in ("copy", "script") and not boolean(arguments.get("remote_src"), strict=False):
        for source in [arguments["src"]] if arguments.get("src") else command_of(arguments)[:1]:
            with suppress(AnsibleError):
                path = Path(action._find_needle("files", str(source)))
                if path.is_file() and path.stat().st_size <= LARGEST_FILE_CHECKED:
                    check.text(f"its file {path.name}", path.read_text(errors="replace"))

    process = Process(dict(os.environ), [Path(action._loader.get_basedir())])
    transport = short_name(action._connection.transport)
    if transport == "local":
        process.environment = {**os.environ, **{str(name): str(value) for name, value in environment.items()}}
        process.folders += process.paths(str(arguments.get("chdir") or "."))
        check.clients(process, arguments)
    elif transport not in REMOTE_CONNECTIONS:
        # Connections such as kubectl and docker start their client on the controller.
        check.clients(process, action._connection._options)
    elif "kubeconfig" in arguments and any(map(os.path.isfile, process.paths(str(arguments["kubeconfig"])))):
        # kubernetes.core sends the controller's file to the host.
        check.kubernetes(process, arguments, {})
    if short_name(task.action) in ("fetch", "synchronize"):
        check.writes(Process(process.environment, [*process.folders, Path.cwd()]), arguments)
    elif transport == "local" and short_name(task.action) not in READING_MODULES:
        check.writes(process, arguments)


def check_lookup(check: Check, lookup: Any, terms: Any, options: Values) -> None:
    """Checks a lookup, which runs on the controller whatever the task's host, and without the task's environment."""
    process = Process(dict(os.environ), [Path(lookup._loader.get_basedir())])
    name = short_name(lookup._load_name)
    if name == "password":
        # It writes its file only if there is none.
        for term in terms:
            if not any(map(os.path.exists, process.paths(path := str(term).partition(" ")[0]))):
                check.writes(process, {"path": path})
        return
    arguments = {"cmd" if name in ("pipe", "lines") else "terms": list(terms), **options}
    check.values("its ", arguments)
    check.command("its command", command_of(arguments))
    check.clients(process, arguments)
    check.writes(process, {"cmd": arguments.get("cmd")})


class Guard:
    """Stands between Ansible and every action and lookup of a run.

    Ansible has no hook that can stop a task, so this wraps the plugins that its loaders hand out. Each task runs in a
    forked worker, so that must be done in the controller, which imports this file before it starts the guard's task.
    """

    def __init__(self) -> None:
        self.controller = os.getpid()
        # The workers share this file: a line for each policy and refusal. It has no name, so no task can remove it.
        self.journal = tempfile.TemporaryFile("w+b", buffering=0)
        fcntl.fcntl(self.journal, fcntl.F_SETFL, os.O_APPEND)
        self.previewing = False
        self.intercept(action_loader, self.guard_action)
        self.intercept(lookup_loader, self.guard_lookup)

    @staticmethod
    def intercept(loader: Any, wrap: Callable[[Any], None]) -> None:
        """Has each plugin that the loader makes passed to `wrap`."""
        original = loader.get

        def get(*args: Any, **kwargs: Any) -> Any:
            plugin = original(*args, **kwargs)
            if plugin is not None and not isinstance(plugin, type):
                wrap(plugin)
            return plugin

        loader.get = get

    def guard_action(self, action: Any) -> None:
        """Puts the check before an action's `run`."""
        original = action.run

        def run(tmp: Any = None, task_vars: Values | None = None) -> Any:
            self.admit_task(action, task_vars or {})
            return original(task_vars=task_vars) if tmp is None else original(tmp, task_vars)

        action.run, action.is_guarded = run, True

    def guard_lookup(self, lookup: Any) -> None:
        """Puts the check before a lookup's `run`."""
        original, name = lookup.run, short_name(lookup._load_name)
        if self.previewing and name not in ("env", "vars"):
            raise CannotCheckError(f"the lookup {name} is not run ahead of its task")

        def run(terms: Any, variables: Any = None, **options: Any) -> Any:
            self.admit(f"The lookup `{name}`", lambda check: check_lookup(check, lookup, terms, options))
            return original(terms, variables=variables, **options)

        if not OFFLINE_LOOKUP.fullmatch(name):
            lookup.run = run

    @contextmanager
    def preview(self) -> Iterator[None]:
        """Makes lookups fail that could have an effect, so that variables can be evaluated before their time."""
        self.previewing = True
        try:
            yield
        finally:
            self.previewing = False

    def record(self, **entry: object) -> None:
        """Tells all later workers."""
        self.journal.write(json.dumps(entry).encode() + b"\n")

    def last(self, kind: str) -> Any:
        """Returns the newest entry of this kind, or None."""
        descriptor = self.journal.fileno()
        lines = os.pread(descriptor, os.fstat(descriptor).st_size, 0).split(b"\n")[:-1]
        return next((entry[kind] for entry in map(json.loads, reversed(lines)) if kind in entry), None)

    def admit_task(self, action: Any, variables: Values) -> None:
        """Raises unless the task may run."""
        task = action._task
        is_guard = short_name(task.action) == "refuse_prod"
        subject = "The play" if is_guard else f"The task at {task.get_path() or task.action}"
        self.admit(subject, lambda check: check_task(check, action, variables))

    def admit(self, subject: str, inspect: Callable[[Check], None]) -> None:
        """Raises if the inspection finds prod or cannot be completed, or if anything was refused before."""
        # A refusal holds for the rest of the run, so neither ignore_errors nor rescue carries the play on.
        if refusal := self.last("refusal"):
            raise AnsibleError(f"Not run, because of an earlier refusal: {refusal}")
        entry = self.last("policy")
        if entry is None or (policy := Policy(**entry)).lifted:
            return
        check = Check(policy)
        try:
            inspect(check)
        except CannotCheckError as error:
            self.refuse(f"{subject} was not run, because it cannot be checked: {error}. Fix that and play again.")
        except Exception as error:
            # The error's own message might quote a secret.
            self.refuse(f"{subject} was not run, because the guard failed on it with {type(error).__name__}.")
        if check.findings:
            self.refuse(f"{subject} was not run: {check.summary()}. {policy.advice}")

    def refuse(self, message: str) -> NoReturn:
        """Stops this task and all later ones."""
        self.record(refusal=message)
        # no_log hides a task's result, and with it the reason.
        Display().display(f"refuse_prod: {message}", color=constants.COLOR_ERROR, stderr=True)
        raise AnsibleError(message) from None


GUARD = Guard()


# The guard's own task

# Variables that Ansible itself adds, and that repeat what is checked anyway.
MAGIC = re.compile(r"vars|hostvars|groups|play_hosts|ansible_(facts|play_.*|(current|failed)_hosts)")


def network(where: str, entry: str) -> str:
    """Returns a network in its standard notation."""
    try:
        return str(ipaddress.ip_network(entry))
    except ValueError:
        raise CannotCheckError(
            f"{where}: `{entry}` is not a network. Write its first address and its length, such as 203.0.113.0/24"
        ) from None


def name_pattern(where: str, entry: str) -> str:
    """Returns a host name, which may have wildcards, as names are compared."""
    if not re.fullmatch(r"[\w*?][\w.*?-]*", entry):
        raise CannotCheckError(f"{where}: `{entry}` is not a host name. Write it like db.example.org or *.example.org")
    return entry.lower().rstrip(".")


def file_path(where: str, entry: str) -> str:
    """Returns the path of a file or folder, which must mean the same to every task."""
    path = os.path.expandvars(entry)
    if not os.path.isabs(os.path.expanduser(path)) or re.search(r"[*?$]", path):
        raise CannotCheckError(f"{where}: `{entry}` must be one file or folder, and begin with / or ~")
    return path


class ActionModule(ActionBase):  # type: ignore[misc]
    """Says what prod is, and checks what is known before the play."""

    BYPASS_HOST_LOOP = True
    TRANSFERS_FILES = False
    _VALID_ARGS = frozenset(["networks", "names", "files"])
    _requires_connection = False

    def run(self, tmp: Any = None, task_vars: Any = None) -> dict[str, Any]:
        """Runs once for each play."""
        if GUARD.controller == os.getpid() or not getattr(self, "is_guarded", False):
            GUARD.refuse("Nothing was played: tasks cannot be checked with this strategy or this ansible-core.")
        hostvars = task_vars["hostvars"]
        hosts = {name: {**hostvars.raw_get(name), "hostvars": hostvars} for name in task_vars["groups"]["all"]}
        try:
            result: dict[str, Any] = super().run(tmp, task_vars)
            policy = self._policy([task_vars, *hosts.values()])
            GUARD.record(policy=asdict(policy))
            check = Check(policy)
            with GUARD.preview():
                for name, variables in hosts.items():
                    self._check_host(check, name, variables)
                own = hosts.get(task_vars["inventory_hostname"], {})
                added = [key for key in task_vars if task_vars[key] is not own.get(key)]
                self._check_variables(check, "the play", task_vars, added)
            check.text("the play", self._task._parent._play.get_ds())
        except (CannotCheckError, AnsibleError) as error:
            GUARD.refuse(f"Nothing was played: {error}.")
        except Exception as error:
            GUARD.refuse(f"Nothing was played, because the guard failed with {type(error).__name__}.")
        if check.findings and not policy.lifted:
            GUARD.refuse(f"Nothing was played. {check.summary()}. {policy.advice}")
        # On a play that runs on the controller, this finds prod's kubeconfig before the first real task does.
        GUARD.admit_task(self, task_vars)
        result["msg"] = f"i_mean_prod: {check.summary()}" if check.findings else "no address of prod"
        return result

    def _policy(self, scopes: list[Values]) -> Policy:
        """Adds what this play calls prod to what earlier plays did."""
        earlier = GUARD.last("policy") or {"networks": DEFAULT_NETWORKS, "names": [], "files": []}
        listed = {kind: list(earlier[kind]) for kind in ("networks", "names", "files")}
        path = Path(scopes[0]["playbook_dir"], "prod-networks.txt")
        for number, line in enumerate(read_configuration(path, str.splitlines) or [], 1):
            if entry := line.partition("#")[0].strip():
                listed["networks"].append(network(f"{path}:{number}", entry))
        for kind, parse in (("networks", network), ("names", name_pattern), ("files", file_path)):
            variable = f"prod_{kind}"
            sources = [(f"refuse_prod's {kind}", self._task.args.get(kind))]
            sources += [(variable, self._in(scope).template(scope[variable])) for scope in scopes if variable in scope]
            for where, value in sources:
                # `-e prod_names=a,b` gives one string.
                entries = value if isinstance(value, (list, tuple)) else str(value or "").split(",")
                listed[kind] += [parse(where, str(entry).strip()) for entry in entries if entry != ""]
        networks, names, files = (list(dict.fromkeys(entries)) for entries in listed.values())
        # It counts only on the command line, because in an inventory it would count for ever.
        meant = boolean(load_extra_vars(self._loader).get("i_mean_prod", False), strict=False)
        return Policy(networks, names, files, self._sandbox(scopes[0]["hostvars"]._inventory), meant)

    @staticmethod
    def _sandbox(inventory: Any) -> str | None:
        """Returns why this is known to be a sandbox, or None if it is not one."""
        if os.path.lexists(SANDBOX_MARK):
            return f"{SANDBOX_MARK} is there"
        for host in inventory.get_hosts(ignore_limits=True, ignore_restrictions=True):
            for owner in [host, *host.get_groups()]:
                # These are the inventory file's own variables, which -e cannot override.
                if boolean(owner.get_vars().get("sandbox", False), strict=False):
                    return f"the inventory says so of {owner.name}"
        return None

    def _in(self, variables: Values) -> Any:
        """Returns a templar that sees these variables."""
        return self._templar.copy_with_new_env(available_variables=variables)

    def _check_variables(self, check: Check, who: str, variables: Values, keys: Iterable[str]) -> None:
        """Checks variables by their value, or by their text where only a later task can evaluate them."""
        templar = self._in(variables)
        # Facts tell what a machine has, such as its name server, and not where a play goes.
        facts = {f"ansible_{name}" for name in variables.get("ansible_facts", {})}
        for key in keys:
            if key in facts or MAGIC.fullmatch(str(key)) or EXEMPT_KEY.fullmatch(str(key)):
                continue
            for _, leaf in leaves(variables[key]):
                # A vaulted value may lack its password, and a template its variables.
                with suppress(Exception):
                    check.text(f"{who}: {key}", str(leaf))
                    if "{" in str(leaf):
                        check.text(f"{who}: {key}", templar.template(leaf))

    def _check_host(self, check: Check, name: str, variables: Values) -> None:
        """Checks a host of the inventory, be it in this play or not."""
        who, templar = f"host {name}", self._in(variables)
        self._check_variables(check, who, variables, variables)
        # What cannot be evaluated yet is checked when a task connects.
        with suppress(AnsibleError, CannotCheckError):
            target = str(templar.template(variables.get("ansible_host") or variables.get("ansible_ssh_host") or name))
            check.host(f"{who}: ansible_host", target)
            if any(where == f"{who}: ansible_host" for where, _ in check.findings):
                return
            connection_loader.get("ssh", class_only=True)
            names = constants.config.get_plugin_vars("connection", "ssh")
            wanted = [key for key in names if key in variables and re.search(r"_(args|executable|user|port)$", key)]
            settings = {key: templar.template(variables[key]) for key in wanted}

            def option(key: str) -> Any:
                return constants.config.get_config_value(
                    key, plugin_type="connection", plugin_name="ssh", variables=settings
                )

            check.ssh(who, ssh_call(option, target))
