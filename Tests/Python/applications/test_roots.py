"""How OpenTofu roots are found, changed for the lab, and ordered."""

import json

import pytest
from gitops import hcl, tofu
from gitops.kube import Failure
from repository import application

VAULT = 'provider "vault" {}\nresource "vault_policy" "a" {}\n'


def test_braces_in_texts_and_comments_end_no_block():
    code = 'resource "a" "b" {\n  # }\n  x = "}${f("{")}"\n  y = <<-E\n}\n  E\n  z = "last"\n}\nlocals { a = {} }'
    first, second = hcl.blocks(code)
    assert (first.labels, first.text("z"), second.kind) == (["a", "b"], "last", "locals")


@pytest.mark.parametrize(
    ("block", "rest"),
    [
        ('provider "vault" {}', ""),
        ('provider "postgresql" {\n  host = "db"\n  clientcert {\n  }\n}', "\n" * 4),
        ('provider "vault" {\n  alias = "b"\n  token = "t"\n}', 'provider "vault" { alias = "b" }\n\n\n'),
    ],
)
def test_only_the_providers_logins_are_taken_out(block, rest):
    others = '\nresource "vault_policy" "a" {\n}\n'
    assert tofu.without_logins(block + others) == rest + others


def test_roots_are_applied_in_an_order_that_works():
    needs, done = {"app": "vault", "broken": "nothing", "other": "broken", "vault": "z-postgres"}, []

    def apply(name):
        if name in needs and needs[name] not in done:
            raise Failure(f"no {needs[name]}")
        done.append(name)

    errors = tofu.in_working_order(["app", "broken", "other", "vault", "z-postgres"], apply)
    assert (done, errors) == (["z-postgres", "vault", "app"], {"broken": "no nothing", "other": "no broken"})


def test_an_error_is_one_line_with_its_file():
    at = {"filename": "../modules/a/main.tf", "start": {"line": 3}}
    event = {"@level": "error", "diagnostic": {"summary": "Bad", "detail": "two\nlines", "range": at}}
    assert tofu.first_error(json.dumps(event), "app/iac") == "app/iac, in app/modules/a/main.tf:3: Bad: two lines"


def test_init_sorts_the_roots_and_finds_the_clone_with_a_module(read):
    module = 'module "a" {\n  source = "git::ssh://git@192.168.1.2:2222/someone/%s.git//roles?ref=main"\n}\n'
    variables = 'variable "a" {}\nvariable "b" { type = set(string) }\nvariable "c" { default = 1 }\nvariable "d" {}\n'
    found = read(
        {
            "root.yaml": [application("root", path="app")],
            "app/main.tf": f'provider "vault" {{}}\n{module % "tools"}',
            "clones/tools/roles/main.tf": 'resource "vault_policy" "a" {}',
            "db/main.tf": f'provider "postgresql" {{\n  host = "pi2.home"\n}}\n{variables}',
            "db/terraform.tfvars": "d = 1",
            "dns/main.tf": f'{VAULT}resource "cloudflare_record" "a" {{}}',
            "lost/main.tf": VAULT + module % "other",
        }
    )
    assert (found["vaultFolders"], found["postgresFolders"], found["postgresHosts"]) == (["app"], ["db"], ["pi2.home"])
    assert found["variables"] == {"a": "stand-in", "b": "[]"}
    assert "../tools" in found["repositories"].values()
    assert found["leftOut"]["dns"] == "the lab has no provider cloudflare"
    assert found["leftOut"]["lost"].endswith("someone/other.git//roles?ref=main is in no clone beside this one")
