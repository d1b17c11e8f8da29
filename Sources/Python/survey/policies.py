"""Reads the rules of Vault's policies, and says what each login and each token may do by them."""

import json
import re
from collections.abc import Iterator
from fnmatch import fnmatchcase
from typing import Any

Json = dict[str, Any]

TOKEN = re.compile(r'(?:#|//)[^\n]*|/\*.*?\*/|("(?:[^"\\]|\\.)*"|[\w.-]+|[][{}])', re.DOTALL)
WRITING = {"create", "update", "patch", "delete", "sudo", "write"}
# Each token may do these to itself, as the policy `default` says.
OF_ITSELF = re.compile(
    r".*-self|sys/(leases/)?(renew|revoke|lookup)(/.*)?|sys/(wrapping|tools|control-group)/.*|cubbyhole/.*"
)


def block(tokens: Iterator[str]) -> Json:
    """The attributes up to a closing brace. A list is a set, and the blocks of one path are joined."""
    found: Json = {}
    for key in tokens:
        if key == "}":
            break
        name = key.strip('"')
        found[name] = joined(found.get(name), value(next(tokens, ""), tokens))
    return found


def value(first: str, tokens: Iterator[str]) -> Any:
    if first == "{":
        return block(tokens)
    if first == "[":
        return sorted({str(value(one, tokens)) for one in iter(lambda: next(tokens, "]"), "]")})
    return first.strip('"')


def joined(old: Any, new: Any) -> Any:
    if isinstance(old, dict) and isinstance(new, dict):
        return {key: joined(old.get(key), new.get(key, old.get(key))) for key in old.keys() | new.keys()}
    return sorted({*old, *new}) if isinstance(old, list) and isinstance(new, list) else new


def rules(policy: str) -> dict[str, Json]:
    """The rule for each path, from HCL or JSON."""
    tokens = [token for token in TOKEN.findall(policy) if token]
    if tokens[:1] == ["{"]:
        paths: dict[str, Json] = block(iter(tokens[1:])).get("path", {})
        return paths if isinstance(paths, dict) else {"": {"text": json.dumps(paths)}}
    found: dict[str, Json] = {}
    stream = iter(tokens)
    for word in stream:
        if word == "path":
            path = next(stream, "").strip('"')
            found[path] = joined(found.get(path), value(next(stream, ""), stream))
    return found


def deeds(own: dict[str, Json], known: dict[str, str]) -> Iterator[tuple[str, list[str]]]:
    """What some rules allow, each with the ids of what that reaches. `known` has the id of each path with secrets."""
    for path, rule in own.items():
        verbs = {*rule.get("capabilities", []), rule.get("policy")} if isinstance(rule, dict) else set()
        pattern = re.sub(r"\+|\{\{.*?\}\}", "*", path)
        if "deny" in verbs or OF_ITSELF.fullmatch(path) or not verbs & (WRITING | {"read"}):
            continue
        reached = [
            target
            for name, target in known.items()
            if fnmatchcase(name, pattern) or (name.endswith("/") and path.startswith(name))
            if verbs & WRITING or not name.startswith(("sys/", "auth/", "identity/"))
        ]
        if reached:
            yield f"{'change' if verbs & WRITING else 'read'} {path}", sorted(set(reached))
