"""The readers' tests destroy files, so their machine must never fall back to this host's."""

import namespaces
import pytest


@pytest.fixture
def host_folder(tmp_path_factory):
    return tmp_path_factory.mktemp("host")


@pytest.mark.parametrize(
    ("statuses", "error"),
    [
        pytest.param({"pivot_root": 1}, "did not start", id="pivot_root fails"),
        pytest.param({"umount": 1}, "did not start", id="the old root stays"),
        pytest.param({"pivot_root": 0, "umount": 0}, "the root of the test machine is not", id="both do nothing"),
    ],
)
def test_no_command_runs_without_isolation(statuses, error, host_folder, monkeypatch, request):
    # Functions, since a program in a folder of the host would be out of reach after pivot_root.
    stubs = "".join(f"{name}() {{ return {status}; }}\n" for name, status in statuses.items())
    monkeypatch.setattr(namespaces, "START", stubs + namespaces.START)
    with pytest.raises(namespaces.NotIsolated, match=error):
        request.getfixturevalue("machine").run(f"touch {host_folder}/ran")
    assert not (host_folder / "ran").exists()


def test_a_machine_is_isolated_with_the_path_of_an_ordinary_user(host_folder, monkeypatch, request):
    monkeypatch.setenv("PATH", "/usr/local/bin:/usr/bin:/bin")
    machine = request.getfixturevalue("machine")
    machine.run(f"mkdir -p {host_folder}; touch {host_folder}/ran")
    assert not (host_folder / "ran").exists()
    assert machine.run("ls -A /old") == ""
