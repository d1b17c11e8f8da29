"""Reads a policy of Vault, so that it can be compared without its layout. Only Vault says what it allows."""

import json
import re
from collections.abc import Iterator
from typing import Any

Json = dict[str, Any]

TOKEN = re.compile(r'(?:#|//)[^\n]*|/\*.*?\*/|("(?:[^"\\]|\\.)*"|[\w.-]+|[][{}])', re.DOTALL)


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
