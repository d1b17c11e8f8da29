"""A change of DNS in a user's repository, planned by the real `tofu` without any machine."""

import shutil

import pytest
import yaml

from Tests.Labs.project import TOP

CLUSTER = TOP / "Fixtures/cluster"
STATE = "drills/sandbox/gates/dns.tfstate"
ENTRY = "dns: MX throwaway.test"


@pytest.fixture
def project(new_project):
    """The office, with the zone, the rules and the tools of profile `cluster`."""
    project = new_project("office")
    shutil.copytree(CLUSTER / "dns", project.folder / "dns")
    (project.folder / STATE).parent.mkdir()
    shutil.copy(CLUSTER / "gates/plan-dns.tfstate", project.folder / STATE)
    shutil.copy(CLUSTER / "tools.lock", project.folder / "drills/sandbox")

    rules = yaml.safe_load((CLUSTER / "gates/plan.yml").read_text())
    rules["roots"] = [root | {"state": STATE} for root in rules["roots"] if root["path"] == "dns"]
    del rules["protected"]
    all_tools = yaml.safe_load((CLUSTER / "profile.yml").read_text())["tools"]
    tools = [tool for tool in all_tools if tool["conda"].startswith(("opentofu", "terraform-provider-cloudflare"))]
    with (project.folder / "drills/sandbox/profile.yml").open("a") as manifest:
        yaml.safe_dump({"tools": tools, "gates": {"Plan": rules}}, manifest)
    project.commit()
    return project


def apply(project, *options):
    project.drillctl("apply", *options)
    verdict = project.cases()["the change"]
    assert verdict["sandbox"]["provider"] == "none"
    return verdict


def test_a_misspelt_mail_server_fails_until_it_is_declared(project):
    project.edit("dns/mail.tf", "${each.key}.example.net", "${each.key}.exmaple.net")
    refusal = "failed: dns: MX throwaway.test: its mail goes to other servers"
    assert apply(project).said == refusal

    # The same edit of the state file does not hide it.
    for server in "mx1", "mx2":
        project.edit(STATE, f"{server}.example.net", f"{server}.exmaple.net")
    assert apply(project).said == refusal

    declared = apply(project, "--may-differ", ENTRY)
    assert (declared["result"], declared["change"]["mayDiffer"]) == ("passed", [ENTRY])
    assert project.start("verify").wait() == 0


def test_a_new_name_passes(project):
    project.edit("dns/main.tf", '"www"', '"www", "wiki"')
    verdict = apply(project)
    assert verdict["result"] == "passed"
    assert [effect["kind"] for effect in verdict["change"]["effects"]] == ["added"]
