"""Which files in /etc are asked for as keys, although no running service names them."""

import json


def test_a_private_key_or_passphrase_is_found_and_what_may_be_renewed_is_not(machine):
    machine.run("""cd /etc; mkdir borg site; echo q8Zr2LmX4vT9bW1sKd7H >checksum; umask 077
        echo q8Zr2LmX4vT9bW1sKd7H >borg/phrase; printf '\\377\\001key' >disk.key
        echo 'ann:$y$j9T$q8Zr2LmX4vT9bW1sKd7H' >logins
        openssl req -x509 -config /dev/null -newkey ed25519 -nodes -subj /CN=a -keyout site/own.key -out site/chain.pem
        openssl genpkey -algorithm ed25519 -out borg/signing.pem""")
    view = json.loads(machine.step({"step": "overview", "place": "box", "views": {}, "asksForKeys": True})["view"])
    assert set(view["keys"]) == {f"key in /etc/{name}" for name in ("borg/phrase", "borg/signing.pem", "disk.key")}
