# An app with a key and a write-ahead log, of which the manifest says nothing; test_hit.py has the results.
schema: 4
root: ../..
production: {networks: [192.0.2.1]}
machines:
  box: {memory: 256MiB}
# The tutorial's user, so that both have one image.
image: {user: deploy}
provision:
  - on: box
    run: |
      mkdir -p /etc/diary /var/lib/diary/wal
      echo the first key >/etc/diary/key
      echo an old entry >/var/lib/diary/wal/00000000
      tar -cf /var/backups/diary.tar /etc/diary /var/lib/diary
      cat >/etc/systemd/system/diary.service <<'END'
      [Service]
      ExecStart=sh -c 'test -s /etc/diary/key && cd /var/lib/diary/wal && { date +%%N; exec sleep infinity; } >000$(date +%%N)'
      [Install]
      WantedBy=multi-user.target
      END
      systemctl enable --now diary
runbook: {path: RECOVERY.md}
probes:
  diary: {on: box, run: systemctl is-active diary}
settle: 10s
drills:
  Restore:
    cases:
      - name: log deleted
        inject: {on: box, run: systemctl stop diary; rm -r /etc/diary /var/lib/diary}
        confirm: &stopped {on: box, run: "! systemctl is-active diary"}
  NewKey:
    cases:
      - name: key deleted
        inject: {on: box, run: systemctl stop diary; rm -r /etc/diary}
        confirm: *stopped
