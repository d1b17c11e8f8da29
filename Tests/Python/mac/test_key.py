"""The signing key is made and kept on the Mac."""

from cryptography.hazmat.primitives.serialization import load_pem_private_key, load_pem_public_key
from simulated_mac import write

KEY = ".config/recovery-drills/key"


def copies_in_vm(mac, text):
    return [file for file in (mac.world / "vm").rglob("*") if file.is_file() and text.encode() in file.read_bytes()]


def test_key_new_needs_neither_a_vm_nor_a_repository_and_overwrites_nothing(mac):
    digits = mac.run(mac.drillctl, "key", "new", cwd=mac.home).stdout
    assert "never overwritten" in mac.run(mac.drillctl, "key", "new", status=2).stderr
    assert mac.run(mac.drillctl, "key", "new", "other").stdout != digits

    key = mac.home / KEY
    public = load_pem_private_key(key.read_bytes(), None).public_key()
    assert public == load_pem_public_key(key.with_suffix(".pub").read_bytes())
    assert digits == public.public_bytes_raw().hex() + "\n"
    assert {file.name: file.stat().st_mode & 0o777 for file in key.parent.iterdir()} == {"key": 0o600, "key.pub": 0o644}
    assert mac.calls("limactl") == []


def test_init_borrows_a_key_that_is_made_on_the_mac(mac):
    mac.in_vm('cat "$DRILL_KEY"')
    result = mac.run(mac.drillctl, "init")
    assert result.stdout == (mac.home / KEY).read_text()
    assert f"your new key {mac.home / KEY}" in result.stderr
    assert copies_in_vm(mac, result.stdout) == []


def test_init_makes_no_key_that_the_project_would_not_trust(mac):
    write(mac.checkout, {".gate/keys/other.pub": ""})
    mac.run(mac.drillctl, "init")
    assert not (mac.home / KEY).exists()
