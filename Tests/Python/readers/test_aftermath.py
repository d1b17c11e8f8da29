"""The search for secrets, and the rules of Vault's policies."""

import base64

import pytest
from survey import policies

SECRET = 's3cr3t-"value"-of-the-lab'


def test_a_secret_is_found_as_it_is_and_in_base64_and_the_search_leaves_none(machine):
    machine.run("cat >/srv/history", f"export TOKEN={SECRET}\n")
    machine.run("cat >/srv/secret.yml", f"token: {base64.b64encode(SECRET.encode()).decode()}\n")
    machine.run("echo s3cr3t-of-somebody-else >/srv/other")
    for _ in range(2):
        found = machine.read("leaks", secrets={"token": SECRET}).answer["secretPlaces"]
        assert found == {"box: file /srv/history": ["token"], "box: file /srv/secret.yml": ["token"]}


POLICY = 'path "kv/a" { capabilities = ["read", "list"] }\npath "kv/b" { capabilities = ["read"] }'


@pytest.mark.parametrize(
    ("text", "is_same"),
    [
        (
            '# b\npath "kv/b" {\n capabilities = ["read",] // why\n}\npath "kv/a" { capabilities = ["list","read"] }',
            True,
        ),
        ('{"path": {"kv/b": {"capabilities": ["read"]}, "kv/a": {"capabilities": ["list", "read"]}}}', True),
        (POLICY.replace('"read", "list"', '"read"') + '\npath "kv/a" { capabilities = ["list"] }', True),
        (POLICY.replace("kv/b", "kv/*"), False),
        (POLICY.replace('"list"', '"update"'), False),
        (POLICY.replace('["read"] }', '["read"]\n denied_parameters = { "x" = [] } }'), False),
        ("# " + POLICY, False),
    ],
)
def test_a_policy_is_compared_by_its_rules(text, is_same):
    assert (policies.rules(text) == policies.rules(POLICY)) == is_same
