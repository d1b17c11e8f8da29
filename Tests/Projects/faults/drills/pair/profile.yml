# A lab for the everyday faults; test_faults.py has the results.
schema: 4
root: ../..
production: {networks: [192.0.2.1]}
machines:
  one: {memory: 512MiB}
  two: {memory: 512MiB}
# The tutorial's user, so that both have one image. The disk is smaller than what `disk.fill` writes.
image: {user: deploy, disk: 100MiB}
provision:
  - {on: one, run: mkdir /srv/notes}
  - on: two
    # Like a container, the unit has a mount namespace of its own, with the folder at another place.
    run: |
      mkdir /srv/data
      cat >/etc/systemd/system/hog.service <<'END'
      [Service]
      ExecStart=/usr/bin/python3 -ISc "import time; held = b'x' * (40 << 20); time.sleep(1e6)"
      BindPaths=/srv/data:/mnt
      [Install]
      WantedBy=multi-user.target
      END
      systemctl enable --now hog
runbook: {path: RECOVERY.md}
probes:
  hog: {on: two, run: systemctl is-active hog}
settle: 10s
stores:
  notes:
    write: {on: one, run: 'cat >/srv/notes/.new; mv /srv/notes/.new "/srv/notes/$1"'}
    readAll: {on: one, run: 'cd /srv/notes; grep -H "" [0-9]* | sed "s/:/\t/"'}

drills:
  Undo:
    cases:
      - name: all at once
        prepare: {on: one, run: systemd-run --quiet ping -q -c 3000 -i 0.1 two}
        inject:
          - &fill {use: disk.fill, on: one, path: /srv/notes, file: old/archive.zip}
          - {use: disk.read-only, on: two, path: /srv/data}
          - {use: network.partition, from: two, to: one, oneWay: true}
          - {use: network.loss, target: two, percent: 10}
          - {use: network.mtu, target: two, mtu: 1000}
          - {use: dns.down, target: one}
        # What programs see of them, beside the components' own probes.
        confirm:
          # It also runs before the fault. A file left from then would be its room on the full disk.
          - {on: one, run: "(head -c 1M /dev/zero 2>&1 >/srv/notes/.more || true; rm -f /srv/notes/.more) | grep 'No space left'"}
          - on: two
            run: (nsenter --mount --target "$(systemctl show --value -p MainPID hog)" touch /mnt/new 2>&1 || true) | grep Read-only
          - {on: one, run: "(bash -c 'echo >/dev/udp/10.77.0.2/53' 2>&1 || true) | grep 'not permitted'"}
          - name: one's pings arrive at two, and two's do not arrive at one
            on: two
            run: |
              arrived() { nstat -asz IcmpInEchos | awk '/Icmp/ { print $2 }'; }
              before=$(arrived)
              (ping -qc 3 -i 0.01 -W 1 one || true) | grep ' 0 received'
              test "$(arrived)" -gt "$before"
      - name: a bad cable and no manual step
        inject: &cable {use: network.loss, target: two, percent: 10, ends: manual}
      - name: too little memory
        inject: {use: memory.limit, on: two, unit: hog.service, max: 20MiB}
      - name: writes without end
        # 20 MiB a second; should nothing stop it, this ends after 600 MiB.
        inject: {on: two, run: "for _ in {1..300}; do head -c 2M /dev/zero; sleep 0.1; done >/srv/endless"}
        confirm: {on: two, run: test -e /srv/endless}
  Visit:
    cases:
      - name: a bad cable, a full disk and a power cut
        prepare: *fill
        inject:
          - *cable
          - {use: network.mtu, target: two, mtu: 1000, ends: manual}
          - {use: machine.power-cut, target: one}
  Wait:
    cases:
      - name: a partition that ends by itself
        inject: {use: network.partition, from: one, to: all, ends: 8s}
