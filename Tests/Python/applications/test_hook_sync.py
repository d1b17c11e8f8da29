"""Which Applications are synced for their hooks, in a lab that is not the built-in base."""

import pytest
from components import hook_sync

SOURCE = {"repoURL": "https://git.test/erp", "path": "chart"}
VALUES = "repositories/erp/chart/values.yaml"


def application(synced="old", state="Synced", source=SOURCE, **request):
    last = {"operation": {"sync": request}, "syncResult": {"revision": synced, "source": SOURCE}}
    return {
        "spec": {"source": source},
        "status": {"sync": {"status": state, "revision": "new"}, "operationState": last},
    }


@pytest.mark.parametrize(
    ("item", "file", "is_owed"),
    [
        (application(), VALUES, True),
        (application(synced="new", resources=[{"kind": "Service"}]), VALUES, True),
        (application(synced="new", source=SOURCE | {"helm": {"values": "tag: 2"}}), "argocd/values.yaml", True),
        (application(synced="new"), VALUES, False),
        (application(), "repositories/erp/README.md", False),
        (application(state="OutOfSync"), VALUES, False),
    ],
)
def test_a_sync_is_owed_whichever_file_has_shaped_a_hook(item, file, is_owed):
    assert hook_sync.is_owed(item, [file]) == is_owed
