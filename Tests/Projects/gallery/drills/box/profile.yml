# A Compose project whose data is only files, in a volume and in a folder. Its front page shows none of them.
schema: 4
root: ../..
production: {networks: [192.0.2.1]}
machines:
  box: {memory: 512MiB}
image: {user: deploy, offers: [busybox-static, docker.io, docker-compose]}
provision:
  - on: box
    run: |
      apt-get install --yes --no-install-recommends busybox-static docker.io docker-compose
      mkdir -p /tmp/image/www /srv/scans
      cp /bin/busybox /tmp/image
      echo gallery >/tmp/image/www/index.html
      tar -c -C /tmp/image . | docker import - busybox
  - run: bash deploy.sh
  - on: box
    run: |
      for n in $(seq 12); do
        echo "photo $n" >/var/lib/docker/volumes/gallery_photos/_data/$n.jpg
        echo "scan $n" >/srv/scans/$n.pdf
      done
      tar -C /srv -cf /var/backups/scans.tar scans
changes:
  - {name: compose up, paths: compose.yml, apply: {run: bash deploy.sh}}
runbook: {path: RECOVERY.md}
probes:
  front page: {on: box, run: "busybox wget -qO- http://127.0.0.1:8080/"}
settle: 30s
drills:
  Restore:
    cases:
      - name: scans deleted
        inject: {on: box, run: rm -r /srv/scans}
        confirm: {on: box, run: test ! -e /srv/scans}
