# A lab without drills, whose jobs and sections have misleading names; test_sections.py has what `init` makes of it.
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
      for name in letters photos music notes pages attachments; do
        mkdir /srv/$name
        for number in 1 2 3; do echo $name $number >/srv/$name/$number; done
      done
      tar -cf /var/backups/music.tar /srv/music
      cat >/etc/cron.d/nightly <<'END'
      0 3 1 1 * root tar -cf /var/backups/letters.tar /srv/photos
      0 5 1 1 * root cp /var/backups/first.tar /var/backups/second.tar
      0 23 1 1 * root tar -cf /var/backups/first.tar /srv/letters
      0 6 1 1 * root cp -a /srv/notes /srv/pages /var/backups
      END
      useradd --system wiki
      chown -R wiki: /srv/pages /srv/attachments /srv/notes
      echo 'title = Ours' >/etc/wiki.conf
      printf '[Service]\nUser=wiki\nExecStart=sleep infinity\n[Install]\nWantedBy=multi-user.target\n' >/etc/systemd/system/wiki.service
      systemctl enable --now wiki
      printf '[Service]\nExecStart=sleep infinity\n[Install]\nWantedBy=multi-user.target\n' >/etc/systemd/system/clock.service
      systemctl enable --now clock
runbook: {path: RECOVERY.md, reading: wide}
probes:
  clock: {on: box, run: systemctl is-active clock}
settle: 10s
