"""A stand-in for kubectl that keeps objects in the file $OBJECTS. No controller acts, and a wait ends at once."""

import argparse
import json
import os
import sys
from pathlib import Path

parser = argparse.ArgumentParser()
parser.add_argument("verb")
parser.add_argument("names", nargs="*")
for option in ("-n", "-o", "-l", "-f", "--patch", "--type", "--for", "--timeout", "--replicas"):
    parser.add_argument(option)
parser.add_argument("--ignore-not-found", action="store_true")
arguments = parser.parse_intermixed_args()
store = Path(os.environ["OBJECTS"])
objects = json.loads(store.read_text())


def plural(item: dict) -> str:
    return "pvc" if item["kind"] == "PersistentVolumeClaim" else f"{item['kind'].lower()}s.longhorn.io"


def is_selected(item: dict) -> bool:
    kinds, *names = arguments.names
    label, _, value = (arguments.l or "").partition("=")
    return (
        plural(item) in kinds.split(",")
        and (not names or item["metadata"]["name"] in names)
        and (not label or item["metadata"].get("labels", {}).get(label) == value)
    )


def show(found: list[dict]) -> None:
    if arguments.o == "json":
        print(json.dumps(found[0] if len(arguments.names) > 1 else {"items": found}))
    elif (arguments.o or "").startswith("jsonpath="):
        value = found[0]
        for key in arguments.o.removeprefix("jsonpath={.").removesuffix("}").split("."):
            value = value[key]
        print(value, end="")
    else:
        sys.stdout.writelines(f"{plural(item)}/{item['metadata']['name']}\n" for item in found)


def given() -> list[dict]:
    # Most calls do not need it, and it takes longer than all the rest.
    import yaml

    text = sys.stdin.read()
    # jq prints one object after the other.
    return list(yaml.safe_load_all(text.replace("\n}\n{", "\n}\n---\n{")))


match arguments.verb:
    case "get":
        show(list(filter(is_selected, objects)))
        sys.exit()
    case "create":
        objects += [item | {"metadata": {"uid": "new"} | item["metadata"]} for item in given()]
    case "delete":
        objects = [item for item in objects if not is_selected(item)]
    case "patch":
        for item in objects:
            if f"{plural(item)}/{item['metadata']['name']}" in arguments.names:
                item["metadata"] |= json.loads(arguments.patch)["metadata"]
store.write_text(json.dumps(objects))
