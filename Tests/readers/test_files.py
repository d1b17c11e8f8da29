"""Data folders, and the other lasting files of a machine."""

GIT = "git -c user.name=t -c user.email=t@example.org"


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
        "file /srv/share/link": ["target", "type"],
        "file /srv/share/moved": ["target"],
        "file /srv/share/acl": ["an ACL"],
        "file /srv/share/tagged": ["attribute user.tag"],
    }


def test_a_repository_has_commits_hooks_and_settings_in_whatever_files(machine):
    machine.run(f"""git init -qb main /srv/git/a; cd /srv/git/a
        for n in 1 2; do {GIT} commit -qm $n --allow-empty; done
        git config receive.denyDeletes true; install /bin/true .git/hooks/update""")
    assert machine.losses("git -C /srv/git/a gc -q", "files") == {}
    damage = "cd /srv/git/a; git reset -q HEAD~; git config --unset receive.denyDeletes; chmod -x .git/hooks/update"
    lost = {"repository /srv/git/a/.git": ["1 rows", "hook update", "setting receive.denydeletes"]}
    assert machine.losses(damage, "files") == lost


def test_configuration_counts_and_packages_programs_logs_and_caches_do_not(machine):
    machine.run("""mkdir -p /etc/app /var/lib/app/cache /var/log/app /var/backups /opt/app; cp /bin/true /opt/app
        touch /etc/app/app.ini /var/lib/app/{state,out.log,cache/a} /var/log/app/a /var/backups/a
        echo mine >/etc/issue""")
    damage = """rm /etc/{app/app.ini,issue,debian_version} /var/lib/app/{state,out.log,cache/a} /var/{log/app,backups}/a
        rm /opt/app/true; sed -i '/^nobody:/d; $a new:x:5:5:::' /etc/passwd"""
    assert machine.losses(damage, "files") == {
        "file /etc/app/app.ini": ["all"],
        "file /etc/issue": ["all"],
        "file /etc/passwd": ["1 rows"],
        "file /var/lib/app/state": ["all"],
    }


def test_a_folder_with_an_open_segment_is_one_item_even_once_its_program_has_ended(machine):
    machine.run("mkdir -p /srv/app/wal; cd /srv/app; echo a | tee photo wal/00000001")
    machine.serve("exec sleep 99 >>/srv/app/wal/00000002", until="test -e /srv/app/wal/00000002")
    assert machine.losses("kill $(pgrep -x sleep); cd /srv/app/wal; mv 00000001 00000003", "files") == {}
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


def test_a_folder_with_only_a_cache_does_not_count_and_that_of_a_masked_service_is_marked(machine):
    machine.run("""mkdir -p /root/.kube/cache /var/lib/redis /etc/systemd/system; touch /var/lib/redis/dump.rdb
        cd /etc/systemd/system; ln -s /dev/null redis-server.service; ln -s /lib/a.service redis.service""")
    assert machine.losses("rm -r /root/.kube", "files") == {}
    assert machine.first["folder /var/lib/redis"]["about"]["masked"]
