"""Data folders, and the other lasting files of a machine."""


def test_a_file_has_a_type_a_target_acls_and_attributes(machine):
    machine.run("""mkdir /srv/share; cd /srv/share; for name in kept text mode acl tagged; do echo a >$name; done
        ln -s kept link; ln -s kept moved; setfacl -m u:nobody:r acl; setfattr -n user.tag -v holiday tagged""")
    restore = "tar -C /srv --acls --xattrs -cf /tmp/t share; rm -r /srv/share; tar -C /srv --acls --xattrs -xf /tmp/t"
    assert machine.losses(restore, "folders", folders=["/srv/share"]) == {}
    damage = """cd /srv/share; echo b >text; chmod 600 mode; rm link; cp kept link; ln -sf text moved
        setfacl -b acl; setfattr -x user.tag tagged"""
    assert machine.losses(damage, "folders", folders=["/srv/share"]) == {
        "file /srv/share/text": ["content"],
        "file /srv/share/mode": ["mode"],
        "file /srv/share/link": ["type"],
        "file /srv/share/moved": ["target"],
        "file /srv/share/acl": ["an ACL"],
        "file /srv/share/tagged": ["attribute user.tag"],
    }


def test_each_lasting_file_counts_wherever_it_is_and_whatever_its_name(machine):
    paths = ["/etc/app/app.ini", "/etc/backup/password", "/opt/bin/pg-backup", "/library/book", "/top.db"]
    paths += ["/var/spool/postfix/deferred/A1", "/etc/systemd/system/app.service.d/limits.conf", "/etc/issue"]
    machine.run("\n".join(f"mkdir -p $(dirname {path}); echo mine >{path}" for path in paths))
    machine.run("mkdir /opt/app; cp /bin/true /opt/app; ln -s /dev/null /etc/systemd/system/systemd-logind.service")
    paths += ["/opt/app/true"]
    assert machine.losses(f"rm {' '.join(paths)}", "files") == {f"file {path}": ["all"] for path in paths}


def test_logs_caches_and_backups_are_known_by_the_names_of_their_files(machine):
    machine.run("""mkdir -p /var/lib/app/cache /var/log/app /srv/backups /root/.kube/cache
        echo a | tee /var/lib/app/{state,Cargo.lock,cache/a} /var/log/app/a /srv/backups/dump""")
    named = {
        name: (one["looksLike"], sorted(one["trace"]["files"]))
        for name, one in machine.read("files").items()
        if "looksLike" in one
    }
    assert (
        named
        | {
            "file /var/lib/app/Cargo.lock": ("cache", [""]),
            "folder /var/lib/app/cache": ("cache", ["a"]),
            "folder /var/log": ("cache", ["app/", "app/a"]),
            "folder /root/.kube": ("cache", ["cache/"]),
            "folder /srv/backups": ("backup", ["dump"]),
        }
        == named
    )


def test_under_data_each_file_counts(machine):
    machine.run("mkdir -p /srv/home/{tmp,logs}; echo a | tee /srv/home/{tmp/thesis.odt,logs/ship.csv,audit.log}")
    lost = machine.losses("rm /srv/home/{tmp/*,logs/*,audit.log}", "folders", folders=["/srv/home"])
    assert lost == {f"file /srv/home/{name}": ["all"] for name in ("tmp/thesis.odt", "logs/ship.csv", "audit.log")}
    assert all(machine.first[name]["isPeripheral"] for name in lost)
    machine.run("cd /srv/home; echo a | tee grown.log other.log")
    lost = machine.losses("cd /srv/home; echo b >>grown.log; echo b >other.log", "folders", folders=["/srv/home"])
    assert lost == {"file /srv/home/other.log": ["content"]}


def test_a_folder_with_an_open_segment_is_one_item_even_once_its_program_has_ended(machine):
    machine.run("mkdir -p /srv/app/wal; cd /srv/app; echo a | tee photo wal/00000001")
    machine.serve("exec sleep 99 >>/srv/app/wal/00000002", until="test -e /srv/app/wal/00000002")
    lost = machine.losses("kill $(pgrep -x sleep); cd /srv/app/wal; mv 00000001 00000003", "files")
    assert lost == {"folder /srv/app/wal": ["not seen"]}
    assert machine.first["folder /srv/app/wal"]["isWhole"] and "file /srv/app/photo" in machine.first


def test_a_trace_tells_a_copy_from_the_file_and_needs_no_content(machine):
    machine.run("mkdir /srv/app; cd /srv/app; echo a | tee kept copied")
    before = machine.read("files")
    machine.run("cd /srv/app; cp -p copied /tmp; rm copied; cp -p /tmp/copied .")
    after = machine.read("traces")
    kept, copied = "file /srv/app/kept", "file /srv/app/copied"
    assert after[kept]["trace"] == before[kept]["trace"] and "facts" not in after[kept]
    assert after[copied]["trace"]["born"] != before[copied]["trace"]["born"]


def test_too_many_files_to_name_are_still_compared(machine):
    machine.run("mkdir /srv/many; cd /srv/many; touch {1..10001}")
    assert machine.losses("cd /srv/many; echo a >7; touch new", "files") == {"folder /srv/many": ["1 rows"]}


def test_a_claim_is_named_as_kubernetes_knows_it(machine):
    machine.run("mkdir /srv/pv; echo a >/srv/pv/photo")
    claims = {"album/photos": {"volume": "pv", "path": "/srv/pv", "node": ""}}
    assert machine.losses("rm /srv/pv/photo", "claims", "files", claims=claims) == {"file photo": ["all"]}


def test_a_file_named_like_a_server_s_hides_nothing_and_vault_s_file_storage_is_one_item(machine):
    machine.run("mkdir -p /srv/app /srv/vault/{core,sys,logical}")
    machine.run("touch /srv/app/{vault.db,photo} /srv/vault/core/_keyring")
    read = machine.read("files")
    assert "file /srv/app/photo" in read and "file /srv/vault/core/_keyring" not in read
    assert read["folder /srv/vault"]["server"] == "vault: server Vault"


def test_lost_and_found_counts_only_if_it_has_something(machine):
    machine.run("mkdir -p /srv/{empty,used}/lost+found; echo a | tee /srv/empty/a /srv/used/lost+found/12")
    lost = machine.losses("rm -r /srv/{empty,used}/lost+found", "folders", folders=["/srv/empty", "/srv/used"])
    assert lost and all(name.split()[1].startswith("/srv/used/lost+found") for name in lost)
