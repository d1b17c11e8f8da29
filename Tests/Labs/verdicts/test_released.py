"""The shop as each release wrote it still passes its drills. None of these projects needs an upgrade step."""

import pytest
import yaml

from Tests.Support.released import PROJECTS, Shop

#: In bad-night-shop, this drill deletes data and has no section. So it cannot pass.
WITHOUT_SECTION = "RedisHasLostItsData"

pytestmark = pytest.mark.usefixtures("release")


@pytest.mark.parametrize("name", [pytest.param(name, marks=pytest.mark.lab(minutes=2)) for name in PROJECTS])
def test_it_passes_all_its_drills_and_its_trail_goes_on(name, tmp_path):
    shop = Shop(name, tmp_path)
    drills = yaml.safe_load((shop.folder / "drills/sandbox/profile.yml").read_text())["drills"]
    drills.pop(WITHOUT_SECTION, None)
    count = sum(len(drill["cases"]) for drill in drills.values())
    said = shop.run(f'CI=true "$DRILLCTL" run {" ".join(drills)}; "$DRILLCTL" verify')
    assert f"{count} passed, 0 failed, 0 unproven" in said


@pytest.mark.lab(minutes=2)
def test_a_bad_night_passes_again(tmp_path):
    said = Shop("bad-night-shop", tmp_path).run('CI=true "$DRILLCTL" run RedisIsDown --bad-night')
    assert "3 passed, 0 failed, 0 unproven" in said


@pytest.mark.lab(minutes=4)
@pytest.mark.parametrize("name", ["signed-shop", "outages-shop"])
def test_its_harmless_change_passes(name, tmp_path):
    assert "1 passed, 0 failed, 0 unproven" in Shop(name, tmp_path).run('CI=true "$DRILLCTL" apply --base origin/main')
