"""The Lima template."""

import yaml
from simulated_mac import REPOSITORY


def test_the_template_shares_nothing_of_the_mac():
    template = yaml.safe_load((REPOSITORY / "Sources/Mac/lima.yaml").read_text())
    assert template["base"] == ["template:_images/debian-12"], "any other template brings a mount of the home folder"
    assert template["plain"] is True
    assert template["ssh"] == {"forwardAgent": False, "loadDotSSHPubKeys": False, "overVsock": False}
    assert template["hostResolver"] == {"enabled": False}
    assert template["dns"], "without one, Lima passes on the Mac's servers"
    assert template["propagateProxyEnv"] is False
    assert not {"mounts", "networks", "portForwards"} & template.keys()
