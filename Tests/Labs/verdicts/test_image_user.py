"""The user of an image is not in any manifest, so only a lab shows whether it is read from the node."""

import office_changes
import pytest
from charts_changes import app, with_claim
from charts_project import SOURCE
from world import save_image, shell

pytestmark = pytest.mark.lab(minutes=5)


def test_an_image_without_root_cannot_write_to_a_new_claim_of_longhorn(charts, tmp_path):
    shell(f"bash {SOURCE}/images/build.sh", tmp_path)
    archive = charts.folder / "drills/sandbox/images/notice-1.tar"
    save_image("git.acme.test/acme/notice:1", archive, tmp_path, ["shop"], User="1000", Env=["PATH=/bin"])
    edits = app("notice", text=with_claim("{}").replace("acme/shop:1", "acme/notice:1"))
    office_changes.make("notice", charts, {"notice": edits})
    charts.drillctl("apply")
    case = charts.cases()["the change"]
    assert case["result"] == "failed" and "cannot write there without `fsGroup`" in case["reason"], case.said
