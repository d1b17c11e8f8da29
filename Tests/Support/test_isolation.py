"""Tests destroy files, so their isolation must never fall back to this host."""

import pytest

from Tests.Support.isolation import REPOSITORY, Isolation, NotIsolated


@pytest.mark.parametrize(
    ("mistake", "error"),
    [
        ("--bind /nowhere /srv", "did not start"),
        ("--ro-bind / /", "its root is not"),
        ("--dev-bind /dev/null /dev/sda", "it has these devices: .*/dev/sda"),
        ("--share-net", "it has the host's net namespace"),
        ("--bind {host} /srv", "it can write to the host through /srv"),
    ],
)
def test_it_does_not_exist_without_its_proof(mistake, error, tmp_path, tmp_path_factory):
    with pytest.raises(NotIsolated, match=error):
        Isolation(tmp_path, mistake.format(host=tmp_path_factory.mktemp("host")).split())


def test_only_its_own_folder_reaches_the_host(isolation, tmp_path, tmp_path_factory):
    other = tmp_path_factory.mktemp("host")
    isolation.run(f"mkdir -p {other}; touch ran {other}/ran")
    assert (tmp_path / "ran").exists()
    assert not (other / "ran").exists()
    isolation.run(f"test -r '{REPOSITORY}/Makefile'; test ! -w '{REPOSITORY}/Makefile'; test ! -w /usr/bin")
    assert "not permitted" in isolation.call("mknod /dev/another c 1 3").stderr
