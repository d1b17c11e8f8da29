"""read_plays.py [OPTION...] PLAYBOOK...: prints as JSON which tasks playbooks would run on Debian, and runs none.

`--debian` names the release, and the other options are ansible-playbook's.

Ansible resolves the inventory and the host patterns. The tasks are walked here,
because Ansible loads no playbook while one of its collections is missing, and no `include_tasks` before it runs.
`PlayReading.swift` describes the output.
"""

# Ansible and Jinja are the host's or the manifest's, and are not installed where this file is checked.
# mypy: disable-error-code="import-not-found"

import argparse
import functools
import itertools
import json
import re
import sys
from collections import ChainMap
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any, ClassVar

import ansible.constants
import ansible.inventory.manager
import ansible.parsing.dataloader
import ansible.parsing.splitter
import ansible.plugins.loader
import ansible.release
import ansible.vars.manager
import jinja2
import jinja2.meta
import jinja2.nodes
import yaml

VERSIONS = {"bullseye": "11", "bookworm": "12", "trixie": "13", "forky": "14"}
# Every key of a task that is not its module, besides those that begin with `with_`.
KEYWORDS = """
    action any_errors_fatal args async become become_exe become_flags become_method become_user changed_when check_mode
    collections connection debugger delay delegate_facts delegate_to diff environment failed_when ignore_errors
    ignore_unreachable listen local_action loop loop_control module_defaults name no_log notify poll port register
    remote_user retries run_once static sudo sudo_user tags throttle timeout until vars when
""".split()
# The modules whose `src` is a file of the repository, and the folder in which Ansible looks for it.
SOURCES = {"template": "templates", "copy": "files", "unarchive": "files"}
# The modules that give a host further tasks or variables.
SHAPES_THE_PLAY = re.compile(r"(^|\.)(include|import_|set_fact)")
LOCAL = ("localhost", "127.0.0.1")
TOP = Path.cwd()
# The variables that Ansible or Jinja set during a run.
MAGIC = re.compile(r"(ansible|inventory|role|template|getent|discovered)_\w+|play_hosts|hostvars|vars|omit|loop|item")
IMAGE = re.compile(r"""^[ \t-]*image:[ \t]*["']?(.+?)["']?[ \t]*(?:\s#.*)?$""", re.MULTILINE)
LARGEST_SOURCE = 256 << 10
# Variables that use each other can stand for a value of any size. Past these limits, it counts as unknown.
MOST_TEMPLATES = 2_000
LONGEST_RESULT = 1 << 20
# A folder on a server with SSH, as rsync, scp, Borg, restic and duplicity write it.
SSH_URL = re.compile(r"\b(?:rsync|scp|sftp|ssh)://(\w[\w-]*)@(\w[\w.-]*)(/[\w./-]*)?")
SSH_PATH = re.compile(r"""(?:^|[\s"'=]|sftp:)(\w[\w-]*)@(\w[\w.-]*):(?!\d|[\w./-]*@)([~\w./-]+)""")


def facts_of(release: str) -> dict[str, Any]:
    version = VERSIONS.get(release, "n/a")
    facts = {"system": "Linux", "os_family": "Debian", "pkg_mgr": "apt", "service_mgr": "systemd"}
    facts |= {"distribution": "Debian", "distribution_release": release}
    facts |= {"distribution_version": version, "distribution_major_version": version}
    return {"ansible_facts": facts} | {f"ansible_{name}": value for name, value in facts.items()}


class Unknown(Exception):
    """A value that only a run can tell. As the value of a variable, it marks that one."""


class Encrypted(Unknown):
    """A value of Ansible Vault."""


def is_encrypted(value: Any) -> bool:
    # Ansible's own class for it has had several names.
    return "Encrypted" in type(value).__name__


class Located(dict[str, Any]):
    """A mapping that knows where it was written."""

    file: Path
    line: int

    @functools.cached_property
    def place(self) -> dict[str, Any]:
        return {"file": shown(self.file), "line": self.line}


@functools.cache
def shown(path: Path) -> str:
    real = path.resolve()
    return str(real.relative_to(TOP) if real.is_relative_to(TOP) else real)


@functools.cache
def load(path: Path) -> Any:
    class Loader(yaml.SafeLoader):
        pass

    def mapping(loader: Loader, node: yaml.MappingNode) -> Located:
        located = Located({str(key): value for key, value in loader.construct_mapping(node, deep=True).items()})
        located.file, located.line = path, node.start_mark.line + 1
        return located

    Loader.add_constructor("tag:yaml.org,2002:map", mapping)
    Loader.add_constructor("!vault", lambda *_: Encrypted())
    for tag in ("!unsafe", "tag:yaml.org,2002:value"):
        Loader.add_constructor(tag, lambda *_: Unknown())
    with path.open("rb") as file:
        return yaml.load(file, Loader)


def listed(value: Any) -> list[Any]:
    return [] if value is None else list(value) if isinstance(value, list) else [value]


def flattened(value: Any) -> list[Any]:
    return [leaf for item in value for leaf in flattened(item)] if isinstance(value, list) else listed(value)


def mapped(value: Any) -> dict[str, Any]:
    return dict(value) if isinstance(value, Mapping) else {}


def is_true(value: Any) -> bool:
    return str(value).lower() in ("true", "yes", "on", "1")


def first_file(paths: Iterable[Path]) -> Path | None:
    return next((path for path in paths if is_file(path)), None)


# Each host asks for the same files, and none of them changes meanwhile.
is_file = functools.cache(Path.is_file)
is_dir = functools.cache(Path.is_dir)


JINJA = jinja2.Environment(undefined=jinja2.StrictUndefined)
JINJA.filters |= {"bool": is_true, "flatten": flattened, "ternary": lambda test, yes, no: yes if test else no}


@functools.cache
def compiled(text: str) -> tuple[Any, set[str]]:
    """A template as a function, and the variables that it uses. One that is a single expression keeps its type."""
    names = jinja2.meta.find_undeclared_variables(JINJA.parse(text))
    text = text.strip()
    if text.startswith("{{") and text.endswith("}}") and text.count("{{") == 1:
        return JINJA.compile_expression(text[2:-2].strip("-"), undefined_to_none=False), names
    return JINJA.from_string(text).render, names


def render(value: Any, variables: Mapping[str, Any], depth: int = 0, filled: Iterator[int] | None = None) -> Any:
    """A value with its templates filled in. Raises Unknown, but leaves unknown parts of a list or mapping unfilled."""
    if isinstance(value, Unknown) or is_encrypted(value) or depth > 20:
        raise Unknown
    if isinstance(value, list):
        return [attempt(item, variables, depth, filled) for item in value]
    if isinstance(value, Mapping):
        return {key: attempt(item, variables, depth, filled) for key, item in value.items()}
    if not isinstance(value, str) or ("{{" not in value and "{%" not in value):
        return value
    filled = filled or itertools.count()
    if next(filled) > MOST_TEMPLATES:
        raise Unknown
    try:
        template, names = compiled(str(value))
        if any(name.startswith("ansible_") or name == "hostvars" for name in names if name not in variables):
            raise Unknown
        used = {name: render(variables[name], variables, depth + 1, filled) for name in names if name in variables}
        result = template(**used)
        result = list(result) if isinstance(result, Iterator) else result
        if any(isinstance(part, jinja2.Undefined) for part in flattened(result)) or len(str(result)) > LONGEST_RESULT:
            raise Unknown
    except Exception as error:  # A filter or lookup that only Ansible has, or whatever the expression raises.
        raise Unknown from error
    return result


def attempt(value: Any, variables: Mapping[str, Any], depth: int = 0, filled: Iterator[int] | None = None) -> Any:
    try:
        return render(value, variables, depth, filled)
    except Unknown:
        return value if isinstance(value, str) else "{{ … }}"


def is_unfilled(value: Any) -> bool:
    return "{{" in str(value) or "{%" in str(value)


@functools.cache
def names_in(text: str) -> tuple[set[str], set[str], set[str]]:
    """The variables that a template reads, those of them that it can do without, and its filters."""
    nodes = jinja2.nodes
    try:
        tree = JINJA.parse(text)
    except jinja2.TemplateSyntaxError:
        return set(), set(), set()
    own = {name.name for name in tree.find_all(nodes.Name) if name.ctx != "load"}
    own |= {call.node.name for call in tree.find_all(nodes.Call) if isinstance(call.node, nodes.Name)}
    guards = (one for one in tree.find_all((nodes.Filter, nodes.Test)) if one.name in ("default", "d", "defined"))
    optional = {name.name for guard in guards for name in guard.find_all(nodes.Name)}
    filters = {one.name.rpartition(".")[2] for one in tree.find_all(nodes.Filter)}
    return {name.name for name in tree.find_all(nodes.Name)} - own, optional, filters


@dataclass
class Needs:
    """What templates need, also by way of the variables that they read."""

    variables: Mapping[str, Any]
    undefined: set[str] = field(default_factory=set)
    encrypted: set[str] = field(default_factory=set)
    filters: set[str] = field(default_factory=set)
    followed: set[str] = field(default_factory=set)

    def add(self, value: Any) -> None:
        if isinstance(value, (list, Mapping)):
            for part in value.values() if isinstance(value, Mapping) else value:
                self.add(part)
        elif isinstance(value, str) and is_unfilled(value):
            names, optional, filters = names_in(str(value))
            self.filters |= filters
            for name in names:
                if name not in self.variables:
                    if name not in optional and not MAGIC.fullmatch(name):
                        self.undefined.add(name)
                elif is_encrypted(self.variables[name]):
                    self.encrypted.add(name)
                elif name not in self.followed:
                    self.followed.add(name)
                    self.add(self.variables[name])


@functools.cache
def text_of(path: Path) -> str:
    return path.read_text(errors="replace") if path.is_file() and path.stat().st_size <= LARGEST_SOURCE else ""


def action(task: Located) -> tuple[str, Any]:
    """A task's module and its arguments, in whichever of Ansible's spellings. Free text is under the key `_`."""
    module = next((key for key in task if key not in KEYWORDS and not key.startswith("with_")), "")
    written = task.get(module) if module else task.get("action", task.get("local_action"))
    if not module and isinstance(written, Mapping):
        module = str(written.get("module"))
    elif not module:
        module, _, written = str(written).partition(" ")
    if isinstance(written, str):
        is_command = module.rpartition(".")[2] in ("command", "shell", "raw", "script")
        try:
            written = ansible.parsing.splitter.parse_kv(written, check_raw=is_command)
        except Exception:  # Unbalanced quotes, which Ansible's own check reports.
            written = {}
    arguments = mapped(task.get("args")) | mapped(written)
    return module, {"_" if key == "_raw_params" else key: value for key, value in arguments.items()}


def collection_folder(name: str, beside: Path) -> Path | None:
    roots = [beside / "collections", *map(Path, ansible.constants.COLLECTIONS_PATHS + sys.path)]
    folders = (root / "ansible_collections" / name.replace(".", "/") for root in roots)
    return next((folder for folder in folders if folder.is_dir()), None)


@functools.cache
def moved_modules() -> dict[str, str]:
    """The full names of the modules that have moved from ansible-core to a collection, by their short ones."""
    text = (Path(ansible.release.__file__).parent / "config/ansible_builtin_runtime.yml").read_text()
    routes = yaml.load(text, getattr(yaml, "CSafeLoader", yaml.SafeLoader))["plugin_routing"]["modules"]
    return {name: route["redirect"] for name, route in routes.items() if "redirect" in route}


def collection_of(module: str) -> str:
    """The collection that a module needs; empty if it is at hand, or if nobody knows its short name."""
    if is_at_hand(module):
        return ""
    name = module.removeprefix("ansible.builtin.").removeprefix("ansible.legacy.")
    return ".".join((name if "." in name else moved_modules().get(name, "")).split(".")[:2])


@functools.cache
def is_at_hand(module: str) -> bool:
    """Whether a module comes with ansible-core or with the repository."""
    collection, _, name = module.rpartition(".")
    if collection not in ("", "ansible.builtin", "ansible.legacy"):
        folder = collection_folder(collection, TOP)
        return folder is not None and folder.resolve().is_relative_to(TOP)
    core = Path(ansible.release.__file__).parent / "modules" / f"{name}.py"
    own = (TOP.glob(f"**/{folder}/{name}*") for folder in ("library", "action_plugins", "modules"))
    return name == "include" or core.exists() or any(any(found) for found in own)


@functools.cache
def is_installed(module: str, beside: Path) -> bool:
    """Whether a module is at hand, or its collection is installed."""
    if is_at_hand(module):
        return True
    if "." in module and not module.startswith(("ansible.builtin.", "ansible.legacy.")):
        return collection_folder(module.rpartition(".")[0], beside) is not None
    try:
        return bool(ansible.plugins.loader.module_loader.find_plugin_with_context(module).resolved)
    except Exception:  # One that was removed, or that moved to a collection which is missing.
        return False


@functools.cache
def candidates(name: str, folder: str, roles: tuple[Path, ...], task: Path, playbook: Path) -> list[Path]:
    places = [*reversed(roles), task.parent, playbook.parent]
    return [path for place in places for path in (place / folder / name, place / name)]


@functools.cache
def places_of_role(name: str, playbook: Path, around: tuple[Path, ...], collections: tuple[str, ...]) -> list[Path]:
    beside = playbook.parent
    paths = [beside / "roles", *map(Path, ansible.constants.DEFAULT_ROLES_PATH), beside]
    paths += [role.parent for role in around]
    paths += [folder / "roles" for folder in playbook.resolve().parents if (folder / "galaxy.yml").exists()]
    paths = [path / name for path in paths]
    for full in [name, *(f"{collection}.{name}" for collection in collections)]:
        collection, _, short = full.rpartition(".")
        if "." in collection and (found := collection_folder(collection, beside)):
            paths.append(found / "roles" / short)
    return paths


@functools.cache
def files_of_role(role: Path, kind: str, name: str) -> list[Path]:
    found = first_file(Path(f"{role / kind / name}{ending}") for ending in (".yml", ".yaml", ""))
    return [found] if found else sorted((role / kind / name).glob("*.y*ml"))


class Variables(ChainMap[str, Any]):
    """Variables that note which names are asked for, whether they have a value or not."""

    asked: ClassVar[set[Any]] = set()

    def __contains__(self, name: object) -> bool:
        self.asked.add(name)
        return super().__contains__(name)


@dataclass(frozen=True)
class Scope:
    """What a task inherits, for one host, from the play, roles, includes and blocks around it."""

    playbook: Path
    play: Located
    # The variables, by rising precedence. Roles and tasks add to the second and the fourth for the rest of the play.
    defaults: dict[str, Any]
    of_play: dict[str, Any]
    near: dict[str, Any]
    facts: dict[str, Any]
    extra: dict[str, Any]
    is_local: bool
    # None if only a run can tell.
    runs: bool | None
    tags: frozenset[str] = frozenset()
    roles: tuple[Path, ...] = ()
    files: tuple[Path, ...] = ()

    @functools.cached_property
    def variables(self) -> Mapping[str, Any]:
        return Variables(self.extra, self.facts, self.near, self.of_play, self.defaults)

    def having(self, variables: Any) -> "Scope":
        return replace(self, near=self.near | mapped(variables)) if variables else self

    def entering(self, entry: Mapping[str, Any]) -> "Scope":
        scope, runs = self.having(entry.get("vars")), self.runs
        for condition in listed(entry.get("when")):
            try:
                holds = render(f"{{{{ {condition} }}}}", scope.variables)
                runs = False if not holds else runs and (None if is_unfilled(holds) else True)
            except Unknown:
                runs = runs and None
        tags = {tag.strip() for written in flattened(entry.get("tags")) for tag in str(written).split(",")}
        is_local = entry.get("delegate_to") in LOCAL or entry.get("connection") == "local" or "local_action" in entry
        return replace(scope, runs=runs, tags=self.tags | tags, is_local=self.is_local or is_local)

    def candidates(self, name: str, folder: str, task: Located) -> list[Path]:
        """Where Ansible looks for a file that a task names."""
        return candidates(name, folder, self.roles, task.file, self.playbook)


@dataclass
class Reader:
    """Walks one playbook with all that it imports, and notes what it finds."""

    options: argparse.Namespace
    inventory: Any
    variables: Any
    plays: list[dict[str, Any]] = field(default_factory=list)
    imports: set[str] = field(default_factory=set)
    files: set[Path] = field(default_factory=set)
    users: set[str] = field(default_factory=set)
    tasks: dict[tuple[str, int], dict[str, Any]] = field(default_factory=dict)
    obstacles: list[dict[str, Any]] = field(default_factory=list)
    filters: set[str] = field(default_factory=set)
    images: set[str] = field(default_factory=set)
    # The first task that needs each variable. One that a later task or role defines is not missing.
    undefined: dict[str, dict[str, Any]] = field(default_factory=dict)
    encrypted: dict[str, dict[str, Any]] = field(default_factory=dict)
    defined: set[str] = field(default_factory=set)
    servers: dict[tuple[str, str, str], dict[str, Any]] = field(default_factory=dict)
    port_readers: list[str] = field(default_factory=list)
    has_made_groups: bool = False
    # For each task and the way in which it was reached, the variables that it has read for the last host.
    inputs: dict[tuple[Any, ...], dict[str, Any]] = field(default_factory=dict)

    @functools.cached_property
    def runs_on_the_server(self) -> bool:
        """Whether the inventory has only local hosts, for which a machine then stands."""
        hosts = self.inventory.get_hosts("all")
        return bool(hosts) and all(map(self.is_local, hosts))

    def is_local(self, host: Any) -> bool:
        connection = self.variables.get_vars(host=host, include_hostvars=False).get("ansible_connection")
        return bool(host.name in LOCAL or connection == "local")

    def is_on_a_machine(self, scope: Scope) -> bool:
        return not scope.is_local or self.runs_on_the_server

    def note(self, place: dict[str, Any], kind: str, name: Any, paths: Iterable[Path], is_certain: bool = True) -> None:
        candidates = [] if is_unfilled(name) else [shown(path) for path in paths]
        obstacle = place | {"kind": kind, "name": str(name), "candidates": candidates, "isCertain": is_certain}
        if obstacle not in self.obstacles:
            self.obstacles.append(obstacle)

    def load(self, path: Path | None) -> Any:
        if not path:
            return None
        self.files.add(path)
        try:
            return load(path)
        except yaml.MarkedYAMLError as error:
            line = error.problem_mark.line + 1 if error.problem_mark else 1
            self.note({"file": shown(path), "line": line}, "broken", error.problem, [])
        except (yaml.YAMLError, OSError, ValueError) as error:
            self.note({"file": shown(path), "line": 1}, "broken", error, [])
        return None

    def entries(self, path: Path | None) -> list[Located]:
        return [entry for entry in listed(self.load(path)) if isinstance(entry, Located) and entry]

    def playbook(self, path: Path, around: tuple[Located, ...] = ()) -> None:
        for play in self.entries(path):
            imported = next((play[key] for key in play if key.endswith("import_playbook")), None)
            if imported is None:
                self.play(play, path, around)
                continue
            collection, _, name = str(imported).rpartition(".")
            folder = collection_folder(collection, path.parent) if "." in collection else None
            paths = [path.parent / str(attempt(imported, {"playbook_dir": path.parent}))]
            paths += [folder / "playbooks" / f"{name}.{ending}" for ending in ("yml", "yaml") if folder]
            if not (found := first_file(paths)):
                self.note(play.place, "playbook", imported, paths)
            elif not any(play is outer for outer in around):
                self.imports.add(shown(found))
                self.playbook(found, (*around, play))

    def play(self, play: Located, path: Path, around: tuple[Located, ...]) -> None:
        extra: dict[str, Any] = {}
        for option in self.options.extra_vars:
            is_file = option.startswith("@")
            extra |= mapped(self.load(TOP / option[1:])) if is_file else ansible.parsing.splitter.parse_kv(option)
        pattern = ",".join(map(str, flattened(attempt(play.get("hosts"), mapped(play.get("vars")) | extra))))
        hosts = [] if is_unfilled(pattern) or not pattern else self.inventory.get_hosts(pattern)
        is_certain = bool(hosts) or not (self.has_made_groups or is_unfilled(pattern))
        runs = bool(hosts) if is_certain else None
        hosts = hosts or self.inventory.get_hosts("all")[: 1 if is_certain else None]
        self.variables._loader.set_basedir(str(path.parent))
        reaches_machines, facts = False, facts_of(self.options.debian)
        for host in hosts:
            of_host = dict(self.variables.get_vars(host=host, include_hostvars=False))
            is_local = self.is_local(host)
            scope = Scope(path, play, {}, of_host | facts | mapped(play.get("vars")), {}, {}, extra, is_local, runs)
            for entry in (*around, play):
                scope = scope.entering(entry)
            self.play_on(scope)
            self.defined |= scope.variables.keys()
            reaches_machines |= runs is not False and self.is_on_a_machine(scope)
        self.plays.append(play.place | {"hosts": pattern, "hasHosts": runs is not False, "isRemote": reaches_machines})

    def play_on(self, scope: Scope) -> None:
        play = scope.play
        scope.of_play.update({mapped(prompt).get("name", ""): Unknown() for prompt in listed(play.get("vars_prompt"))})
        for choices in listed(play.get("vars_files")):
            names = [str(attempt(name, scope.variables)) for name in listed(choices)]
            paths = [scope.playbook.parent / folder / name for name in names for folder in ("vars", "")]
            scope.of_play.update(mapped(self.load(self.find(paths, "variables", names[-1], play, scope))))
        user = scope.variables.get("ansible_ssh_user", scope.variables.get("ansible_user", play.get("remote_user")))
        if user and scope.runs is not False and not scope.is_local:
            self.users.add(str(attempt(user, scope.variables)))
        self.block(play.get("pre_tasks"), scope)
        for role in listed(play.get("roles")):
            self.listed_role(role, play, scope)
        for part in ("tasks", "post_tasks"):
            self.block(play.get(part), scope)
        self.block(play.get("handlers"), replace(scope, runs=scope.runs and None))

    def find(self, paths: list[Path], kind: str, name: str, entry: Located, scope: Scope) -> Path | None:
        found = None if is_unfilled(name) else first_file(paths)
        if not found and scope.runs is not False:
            self.note(entry.place, kind, name, paths, bool(scope.runs) and not entry.get("ignore_errors"))
        return found

    def listed_role(self, role: Any, entry: Located, scope: Scope) -> None:
        if isinstance(role, Located):
            parameters = {key: value for key, value in role.items() if key not in KEYWORDS}
            self.role({"name": role.get("role", role.get("name"))}, role, scope.having(parameters).entering(role))
        else:
            self.role({"name": role}, entry, scope)

    def role(self, arguments: Mapping[str, Any], entry: Located, scope: Scope) -> None:
        name = str(attempt(arguments.get("name"), scope.variables))
        collections = tuple(map(str, listed(scope.play.get("collections"))))
        paths = places_of_role(name, scope.playbook, scope.roles, collections)
        folder = next(filter(is_dir, paths), None)
        if not folder:
            if scope.runs is not False:
                self.note(entry.place, "role", name, paths, bool(scope.runs))
            return

        def part(kind: str) -> list[Path]:
            return files_of_role(folder, kind, str(arguments.get(f"{kind}_from", "main")))

        if scope.roles.count(folder) > 1:
            return
        for kind, variables in (("defaults", scope.defaults), ("vars", scope.of_play)):
            for file in part(kind):
                variables.update(mapped(self.load(file)))
        scope = replace(scope, roles=(*scope.roles, folder)).having({"role_path": folder, "role_name": folder.name})
        for meta in (self.load(file) for file in part("meta")):
            for dependency in listed(mapped(meta).get("dependencies")):
                self.listed_role(dependency, meta, scope)
        for file in part("tasks"):
            self.block(self.entries(file), scope)
        for file in part("handlers"):
            self.block(self.entries(file), replace(scope, runs=scope.runs and None))

    def block(self, tasks: Any, scope: Scope) -> None:
        for task in (task for task in listed(tasks) if isinstance(task, Located)):
            if "block" in task:
                inner = scope.entering(task)
                self.block(task["block"], inner)
                self.block(task.get("rescue"), replace(inner, runs=inner.runs and None))
                self.block(task.get("always"), inner)
                continue
            # Most tasks do the same on each host, and reading them again would take hosts times tasks.
            way = (id(task), id(scope.play), scope.runs, scope.tags, scope.is_local, scope.roles)
            known = self.inputs.get(way)
            if known is None or any(scope.variables.get(name, Unknown) is not known[name] for name in known):
                Variables.asked.clear()
                self.loop(task, scope)
                if not SHAPES_THE_PLAY.search(action(task)[0]):
                    self.inputs[way] = {name: scope.variables.get(name, Unknown) for name in list(Variables.asked)}
            if "register" in task:
                scope.facts[str(task["register"])] = Unknown()

    def loop(self, task: Located, scope: Scope) -> None:
        name = mapped(task.get("loop_control")).get("loop_var", "item")
        items = self.items(task, scope.having(task.get("vars")))
        for item in items or []:
            self.task(task, scope.having({name: item}).entering(task))
        if not items:
            self.task(task, replace(scope, runs=scope.runs if items is None else False).entering(task))

    def items(self, task: Located, scope: Scope) -> list[Any] | None:
        """What a task loops over; None if it does not."""
        key = next((key for key in task if key == "loop" or key.startswith("with_")), None)
        if not key:
            return None
        value = attempt(task[key], scope.variables)
        if key == "with_first_found":
            terms = [term if isinstance(term, Mapping) else {"files": term} for term in flattened(value)]
            paths = (
                path
                for term in terms
                for name in listed(term.get("files"))
                for place in listed(term.get("paths", "."))
                for folder in ("vars", "tasks", "files", "templates")
                for path in scope.candidates(str(Path(str(place)) / str(name)), folder, task)
            )
            return listed(first_file(paths))
        if key == "with_dict" and isinstance(value, Mapping):
            return [{"key": name, "value": item} for name, item in value.items()]
        if key in ("loop", "with_list", "with_items") and isinstance(value, list):
            return flattened(value) if key == "with_items" else value
        return [Unknown()]

    def task(self, task: Located, scope: Scope) -> None:
        module, written = action(task)
        short, arguments = module.rpartition(".")[2], attempt(written, scope.variables)
        self.record(task, module, arguments, scope)
        loops = [value for key, value in task.items() if key == "loop" or key.startswith("with_")]
        self.note_needs([written, loops], task, scope)
        self.note_images(str(written.get("content", "")), scope)
        for value in arguments.values():
            self.note_servers(str(value), task, scope)
        file = str(arguments.get("file", arguments.get("_", "")))
        if short in ("include", "include_tasks", "import_tasks"):
            found = self.find(scope.candidates(file, "tasks", task), "tasks", file, task, scope)
            if found and found.resolve() not in scope.files:
                self.block(self.entries(found), replace(scope, files=(*scope.files, found.resolve())))
        elif short in ("include_role", "import_role"):
            self.role(arguments, task, scope)
        elif scope.runs is False:
            return
        elif short == "include_vars" and file:
            found = self.find(scope.candidates(file, "vars", task), "variables", file, task, scope)
            values = mapped(self.load(found))
            scope.facts.update({arguments["name"]: values} if "name" in arguments else values)
        elif short == "set_fact":
            for name, value in arguments.items():
                scope.facts[name] = value if scope.runs and not is_unfilled(value) else Unknown()
        elif short in SOURCES and "src" in arguments and not is_true(arguments.get("remote_src")):
            source = str(arguments["src"])
            paths = scope.candidates(source, SOURCES[short], task)
            if folder := next(filter(is_dir, paths), None):
                for compose in folder.rglob("*compose*.y*ml") if folder.is_relative_to(TOP) else []:
                    self.note_images(text_of(compose), scope)
            elif found := self.find(paths, "source", source, task, scope):
                self.note_images(text_of(found), scope)
                self.note_servers(text_of(found), task, scope)
                if short == "template":
                    self.note_needs(text_of(found), task, scope)
        self.has_made_groups |= short in ("group_by", "add_host")

    @functools.cached_property
    def chosen_tags(self) -> list[set[str]]:
        return [set(",".join(tags).split(",")) for tags in (self.options.tags, self.options.skip_tags)]

    def is_wanted(self, scope: Scope) -> bool:
        wanted, skipped = self.chosen_tags
        is_tagged = scope.tags & (wanted | {"always"}) if self.options.tags else "never" not in scope.tags
        return scope.runs is not False and bool(is_tagged) and not scope.tags & skipped

    def note_needs(self, value: Any, task: Located, scope: Scope) -> None:
        if self.is_wanted(scope):
            needs = Needs(scope.variables)
            needs.add(value)
            self.filters |= needs.filters
            if "ansible_port" in needs.followed:
                self.port_readers.append(f"{shown(task.file)}:{task.line}")
            self.undefined = dict.fromkeys(needs.undefined, task.place) | self.undefined
            self.encrypted = dict.fromkeys(needs.encrypted, task.place) | self.encrypted

    def note_images(self, text: str, scope: Scope) -> None:
        if self.is_wanted(scope):
            self.images |= {str(attempt(image, scope.variables)) for image in IMAGE.findall(text)}

    def note_servers(self, text: str, task: Located, scope: Scope) -> None:
        for line in text.splitlines() if self.is_wanted(scope) else ():
            if ("@" in line or "{{" in line) and not line.lstrip().startswith(("#", ";")):
                filled = str(attempt(line, scope.variables))
                for user, host, path in SSH_URL.findall(filled) + SSH_PATH.findall(filled):
                    if user != "git" and host not in (*LOCAL, "sha256"):
                        found = {"user": user, "host": host.rstrip("."), "path": path}
                        self.servers.setdefault((user, host, path), task.place | found)

    def missing_variables(self) -> list[dict[str, Any]]:
        places = {name: place for name, place in self.undefined.items() if name not in self.defined} | self.encrypted
        return [places[name] | {"name": name, "isEncrypted": name in self.encrypted} for name in sorted(places)]

    def record(self, task: Located, module: str, arguments: Mapping[str, Any], scope: Scope) -> None:
        """Merges what a task does for one host and item with what it does for the others."""
        place = task.place
        if not (record := self.tasks.get((place["file"], place["line"]))):
            record = place | {"module": module, "collection": collection_of(module), "names": {}, "arguments": {}}
            record["runs"] = False
            record["isInstalled"] = "collections" in scope.play or is_installed(module, scope.playbook.parent)
            self.tasks[place["file"], place["line"]] = record
        if name := task.get("name"):
            names = [str(attempt(name, scope.variables)), str(name)]
            names += [f"{role.name} : {name}" for role in scope.roles[-1:] for name in names]
            record["names"] |= dict.fromkeys(names)
        if not self.is_wanted(scope) or not self.is_on_a_machine(scope):
            return
        record["runs"] = True
        for key, value in arguments.items():
            record["arguments"].setdefault(key, {}).update(dict.fromkeys(map(str, flattened(value))))

    def recorded(self) -> list[dict[str, Any]]:
        """The tasks, with a list in place of each mapping whose keys are an ordered set."""
        return [
            task | {"names": list(task["names"]), "arguments": {key: [*of] for key, of in task["arguments"].items()}}
            for task in self.tasks.values()
        ]


def main() -> None:
    parser = argparse.ArgumentParser(allow_abbrev=False)
    parser.add_argument("--inventory", required=True)
    parser.add_argument("--debian", required=True)
    for option in ("--extra-vars", "--tags", "--skip-tags"):
        parser.add_argument(option, action="append", default=[])
    parser.add_argument("playbooks", nargs="*")
    options, _ = parser.parse_known_args()

    # Since 2.15, Ansible's own programs begin with this.
    getattr(ansible.plugins.loader, "init_plugin_loader", lambda: None)()
    loader = ansible.parsing.dataloader.DataLoader()
    inventory = ansible.inventory.manager.InventoryManager(loader=loader, sources=[options.inventory])
    variables = ansible.vars.manager.VariableManager(loader=loader, inventory=inventory)
    playbooks = []
    for path in options.playbooks:
        reader = Reader(options, inventory, variables)
        reader.playbook(TOP / path)
        playbooks.append(
            {
                "path": path,
                "plays": reader.plays,
                "imports": sorted(reader.imports),
                "files": sorted(map(shown, reader.files)),
                "users": sorted(reader.users),
                "tasks": reader.recorded(),
                "obstacles": reader.obstacles,
                "filters": sorted(reader.filters),
                "images": sorted(reader.images),
                "servers": list(reader.servers.values()),
                "portReaders": reader.port_readers,
                "missingVariables": reader.missing_variables(),
            }
        )
    json.dump({"python": list(sys.version_info[:2]), "playbooks": playbooks}, sys.stdout)


if __name__ == "__main__":
    try:
        main()
    except Exception as error:  # A file can have a value of any type at any place, and Ansible may refuse one too.
        sys.exit(" ".join(str(error).split())[:300] or type(error).__name__)
