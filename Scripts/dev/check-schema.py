#!/usr/bin/python3
"""check-schema.py MANIFEST...: fails if one of these manifests is wrong by docs/profile.schema.json.

It also fails if a key of the schema has no description, since the manual leaves the details to those.
"""

import json
import sys
from collections.abc import Iterator
from pathlib import Path

import jsonschema  # type: ignore[import-not-found, import-untyped, unused-ignore]
import yaml

# Editors read YAML 1.2, in which the key `on` is a text.
del yaml.SafeLoader.yaml_implicit_resolvers["o"]


def undescribed(node: object) -> Iterator[str]:
    if isinstance(node, dict):
        yield from (key for key, one in node.get("properties", {}).items() if not {"description", "$ref"} & set(one))
    for child in node.values() if isinstance(node, dict) else node if isinstance(node, list) else ():
        yield from undescribed(child)


schema = json.loads((Path(__file__).resolve().parents[2] / "docs/profile.schema.json").read_text())
jsonschema.Draft7Validator.check_schema(schema)
errors = [
    f"{file}: {error.json_path}: {error.message}"
    for file in sys.argv[1:]
    for error in jsonschema.Draft7Validator(schema).iter_errors(yaml.safe_load(Path(file).read_text()))
]
errors += [f"docs/profile.schema.json: the key `{key}` has no description" for key in undescribed(schema)]
sys.exit("\n".join(errors) or None)
