"""`swift test` on macOS: the package as a Mac sees it, built by Linux's Swift. test_real_program.py adds real labs."""

import re
import shutil
from pathlib import Path

import pytest
from simulated_mac import BUILD_SECONDS, REPOSITORY, SWIFT_TEST, isolated_mac, swift_folder, write

pytestmark = pytest.mark.slow

SEALS = ["sealed by an operator", "its pod deleted", "its machine restarted"]
PASSES = dict.fromkeys(SEALS, "")


@pytest.fixture(scope="module")
def mac(tmp_path_factory):
    with isolated_mac(tmp_path_factory.mktemp("swift"), "limactl", swift_folder()) as mac:
        for name in "RECOVERY_MAP.md", "Fixtures/cluster/profile.yml", "Examples/k3s-longhorn/RECOVERY_MAP.md":
            write(mac.checkout, {name: (REPOSITORY / name).read_text()})
        mac.build_swift_package()
        yield mac


@pytest.fixture(autouse=True)
def chosen_cluster(mac):
    write(mac.checkout, {".drill-profile": "cluster\n"})


def answer(mac, cases, status=0, drill="VaultSeal"):
    """Has the next `make drill` leave a run with these cases, each with its element of JUnit."""
    tests = [f'<testcase classname="cluster.{drill}" name="{name}">{body}</testcase>' for name, body in cases.items()]
    mac.in_vm(f"""
        echo "drilling $FILTER of $(cat .drill-profile)"
        mkdir -p evidence/run; echo '<testsuite>{"".join(tests)}</testsuite>' >evidence/run/junit.xml
        echo "evidence: $PWD/evidence/run"; exit {status}""")


def swift_test(mac, pattern, **options):
    ended = mac.run(*SWIFT_TEST, "--filter", pattern, **options)
    return ended.stdout + ended.stderr


def issues(printed):
    return [line for line in printed.splitlines() if "recorded an issue" in line]


def test_all_suites_are_listed_without_the_vm(mac):
    before = mac.calls("limactl")
    listed = mac.run("swift", "test", "list", "--skip-build").stdout.split()
    suites = {f"Drills.{file.stem}" for file in REPOSITORY.glob("Drills/*.swift")}
    assert {name.partition("/")[0] for name in listed} == suites
    assert mac.calls("limactl") == before


def test_one_run_serves_the_selected_cases_of_the_chosen_lab(mac):
    answer(mac, PASSES)
    printed = swift_test(mac, "VaultSeal")
    assert [line for line in printed.splitlines() if "drilling" in line] == [r"drilling \b(VaultSeal)/ of cluster"]
    assert "with 3 test cases passed" in printed
    assert re.findall(r"Suite (\w+) passed", printed) == ["VaultSeal"]
    assert "Suite Longhorn skipped" in printed


def test_a_fidelity_gate_is_a_test_too(mac):
    answer(mac, {"its summary": "<error>no tofu</error>"}, status=1, drill="Plan")
    assert "Plan / its summary: no tofu" in swift_test(mac, "Plan", status=1)


def test_a_failed_variant_is_an_issue_of_its_own_case(mac):
    answer(mac, PASSES | {"its pod deleted [struck twice]": "<failure>still sealed</failure>"}, status=1)
    (issue,) = issues(swift_test(mac, "VaultSeal", status=1))
    assert "its pod deleted" in issue


def test_a_case_without_a_verdict_fails_unless_it_was_left_out(mac):
    answer(mac, {SEALS[0]: "", SEALS[1]: "<skipped>needs VMs</skipped>"})
    (issue,) = issues(swift_test(mac, "VaultSeal", status=1))
    assert SEALS[2] in issue
    assert issues(swift_test(mac, "VaultSeal", CASES=SEALS[0])) == []


def test_a_suite_whose_cases_were_all_left_out_has_not_passed(mac):
    answer(mac, PASSES)
    printed = swift_test(mac, "VaultSeal|NodeKill", CASES=SEALS[0])
    assert re.findall(r"Suite (\w+) passed", printed) == ["VaultSeal"]


def test_a_run_that_fails_after_its_verdicts_does_not_pass(mac):
    answer(mac, PASSES, status=1)
    assert len(issues(swift_test(mac, "VaultSeal", status=1))) == 1


def test_a_drill_of_another_lab_does_not_pass(mac):
    write(mac.checkout, {".drill-profile": "k3s-longhorn\n"})
    assert "profile k3s-longhorn has no GitDamage" in swift_test(mac, "GitDamage", status=1)


def test_the_drills_of_longhorn_run_only_with_their_profile(mac):
    assert "drillctl use k3s-longhorn" in swift_test(mac, "Longhorn", status=1)
    write(mac.checkout, {".drill-profile": "k3s-longhorn\n"})
    answer(mac, {"pi3 with Vault&apos;s volume": ""}, drill="NodeLoss")
    assert swift_test(mac, "NodeLoss").count("with 1 test case passed") == 1


def test_without_a_choice_and_without_lima(mac):
    (mac.checkout / ".drill-profile").unlink()
    path = mac.environment["PATH"].replace(f"{mac.world}/bin:", "")
    printed = swift_test(mac, "VaultSeal", status=1, PATH=path, DRILL_VM="")
    assert "brew install lima" in printed
    assert len(issues(printed)) == 1


XCODE = "/Applications/Xcode.app/Contents/Developer"
TOOLS = "/Library/Developer/CommandLineTools"


@pytest.mark.parametrize("selected, swift_needed", [(XCODE, "99"), (TOOLS, "6.3")])
def test_tools_that_cannot_build_the_tests_get_one_sentence(mac, selected, swift_needed):
    manifest = (mac.checkout / "Package.swift").read_text()
    manifest = manifest.replace("#if compiler(>=6.3)\n", f"#if compiler(>={swift_needed})\n")
    write(mac.home, {"tools/Package.swift": manifest})
    ended = mac.run("swift", "test", cwd=mac.home / "tools", status=1, SELECTED=selected)
    assert "or run `make drill`" in ended.stderr.strip().rpartition("\n")[2]


def test_xcode_may_use_the_sdk_of_the_command_line_tools(mac):
    """Linux's SwiftPM uses SDKROOT too, so that SDK consists of links to this host's files."""
    sdk = mac.world / f"{TOOLS[1:]}/SDKs/MacOSX.sdk"
    (sdk / "usr/lib").mkdir(parents=True)
    (sdk / "usr/lib/swift").symlink_to(swift_folder() / "lib/swift")
    for pattern in "lib*", "usr/include", "usr/lib/*-linux-gnu", "usr/lib/gcc":
        for path in Path("/").glob(pattern):
            (sdk / path.relative_to("/")).symlink_to(path)
    answer(mac, PASSES)
    assert "with 3 test cases passed" in swift_test(mac, "VaultSeal", SDKROOT=str(sdk), SELECTED=XCODE)


def test_a_package_of_the_user_names_the_command_that_works(mac):
    source = shutil.copytree(mac.checkout, mac.home / "recovery-drills", ignore=shutil.ignore_patterns(".build"))
    manifest = f"""// swift-tools-version: 6.2
        import PackageDescription
        let package = Package(name: "lab-drills", dependencies: [.package(url: "{source}", branch: "main")])"""
    write(mac.home, {"infra/drills/Package.swift": manifest})
    ended = mac.run("swift", "test", cwd=mac.home / "infra/drills", status=1, seconds=BUILD_SECONDS)
    assert "run your drills with `drillctl run`" in ended.stderr
