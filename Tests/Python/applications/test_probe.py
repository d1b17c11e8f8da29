"""The probe `applications` does not help a section."""

from types import SimpleNamespace
from unittest.mock import MagicMock

import pytest
from gitops import __main__ as program


@pytest.mark.parametrize(("during_a_section", "refreshes"), [("1", 0), ("", 1)])
def test_a_refresh_is_asked_for_only_outside_a_section(monkeypatch, during_a_section, refreshes):
    monkeypatch.setenv("GITOPS_NO_REFRESH", during_a_section)
    monkeypatch.setattr(program.sync, "refresh", refresh := MagicMock())
    monkeypatch.setattr(program, "look", lambda *_, helps: MagicMock(problems=[]))
    kube = SimpleNamespace(all=lambda *_: [{"kind": "Application", "metadata": {"name": "app", "uid": "1"}}])
    program.check(kube, SimpleNamespace(namespace="argocd", skips=lambda _: False))
    assert refresh.call_count == refreshes
