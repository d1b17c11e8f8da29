"""Which edits of a pod's variables take a key away. A stand-in for kubectl gives the objects."""

import base64
import json
import shlex

import pytest

from Tests.Python.questions.conftest import MODULES, REQUEST, sources

KEY = "q8Zr2LmX4vT9bW1sKd7H"
ASK = """import json, sys, asking, variables, web_sites
objects, request = json.load(sys.stdin)
web_sites.objects = lambda kind: objects.get(kind, [])
step = asking.Asking(request)
variables.ask(step)
print(json.dumps(step.reply()))"""


def named(name, **more):
    return {"metadata": {"namespace": "erp", "name": name, "creationTimestamp": ""}} | more


def reference(name, secret, key):
    return {"name": name, "valueFrom": {"secretKeyRef": {"name": secret, "key": key}}}


SALT, STORAGE = reference("SALT", "config", "salt"), reference("STORAGE", "made", "key")
USER, PLAIN = reference("USER", "database", "user"), reference("HOST", "made", "host")


def ask(machine, env, image="erp:1", name="erp", lease="v-1", **request):
    secrets = {"config": {"salt": "stand-in"}, "made": {"key": KEY, "host": "db"}, "database": {"user": lease}}
    spec = {"restartPolicy": "Always", "containers": [{"name": name, "image": image, "env": env}]}
    objects = {
        "pods": [named("erp-5d8f7c9b6-x2k4q", spec=spec, status={})],
        "secrets": [
            named(name, data={key: base64.b64encode(value.encode()).decode() for key, value in data.items()})
            for name, data in secrets.items()
        ],
        "vaultstaticsecrets.secrets.hashicorp.com": [named("a", spec={"destination": {"name": "config"}})],
        "vaultdynamicsecrets.secrets.hashicorp.com": [named("b", spec={"destination": {"name": "database"}})],
    }
    given = json.dumps([objects, REQUEST | {"place": "outside", "views": {}} | request])
    printed = machine.run(f"cd /srv; PYTHONPATH=/opt python3 -Sc {shlex.quote(ASK)}", given)
    assert KEY not in printed
    return json.loads(printed)


@pytest.mark.parametrize(
    ("env", "more", "lost"),
    [
        ([SALT, STORAGE, USER], {"lease": "v-2", "name": "renamed"}, {}),
        ([SALT | {"name": "PEPPER"}, STORAGE, USER], {}, {"SALT": True}),
        ([{"name": "SALT", "value": "another"}, STORAGE, USER], {}, {"SALT": True}),
        ([SALT, STORAGE | {"name": "KEY"}], {"image": "erp:2"}, {"STORAGE": False, "USER": False}),
    ],
)
def test_a_key_must_keep_its_name(machine, env, more, lost):
    for name, source in (sources() | MODULES).items():
        (machine.root / "opt" / (name if "." in name else f"{name}.py")).write_text(source)
    base = ask(machine, [SALT, STORAGE, USER, PLAIN])
    assert [one["name"].split()[1] for one in base["answers"]] == ["SALT", "STORAGE", "USER"]
    answers = ask(machine, env, chosen=base["chosen"], **more)["answers"]
    assert len(answers) == 3
    assert {one["name"].split()[1]: one["matters"] for one in answers if one["outcome"] == "missing"} == lost
