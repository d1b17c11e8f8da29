# A machine whose data changes by itself. Tests/Cases/one-verdict.yml has the right results.
schema: 4
root: ../..
production: {networks: [192.0.2.1]}
machines:
  box: {memory: 256MiB}
image: {user: deploy}
provision:
  - on: box
    run: |
      mkdir -p /srv/docs /srv/till /srv/meter /var/lib/tick
      echo old >/srv/docs/old
      echo new >/srv/docs/new
      tar -C / -cf /var/backups/docs.tar srv/docs/new
      useradd -G adm -s /bin/bash ann
      echo ann:made-up-password | chpasswd
      echo a made-up certificate >/etc/ssl/certs/shop.pem
      tar -C / -cf /var/backups/etc.tar etc/ssl/certs/shop.pem etc/logrotate.conf
      date >/var/lib/tick/stamp

      cd /usr/local/bin
      cat >till-sql <<'END'
      #!/usr/bin/python3
      import sqlite3, sys
      sqlite3.connect("/srv/till/till.db").executescript(sys.argv[1])
      END
      cat >till <<'END'
      #!/usr/bin/python3
      import json, socket, sqlite3, threading, time
      def serve(server):
          while client := server.accept()[0]:
              client.recv(4096)
              sqlite3.connect("/srv/till/till.db").executescript("update account set name = name || '!' where id = 7")
              client.sendall(b"HTTP/1.0 204 Counted\r\n\r\n")
              client.close()
      threading.Thread(target=serve, args=[socket.create_server(("", 80))], daemon=True).start()
      while True:
          database = sqlite3.connect("/srv/till/till.db")
          database.executescript("update account set balance = balance + 1 where id = 1")
          database.close()
          with open("/srv/meter/state.json", "r+") as file:
              state = json.load(file)
              file.seek(0)
              json.dump(state | {"tick": state["tick"] + 1}, file, indent=1)
              file.truncate()
          with open("/srv/meter/readings.csv", "a") as file:
              print(time.time(), "new", sep=",", file=file)
          time.sleep(1)
      END
      cat >tick <<'END'
      #!/bin/sh
      while sleep 40; do date >/var/lib/tick/stamp; done
      END
      chmod +x till-sql till tick
      for name in till tick; do
        printf '%s\n' '[Unit]' StartLimitIntervalSec=0 '[Service]' "ExecStart=$PWD/$name" \
          '[Install]' WantedBy=multi-user.target >"/etc/systemd/system/$name.service"
      done

      ./till-sql "create table account(id integer primary key, name, balance);
        with ids(n) as (select 1 union select n + 1 from ids where n < 500)
        insert into account select n, 'n' || n, 100 + n from ids"
      echo "{\"tick\": 0, \"devices\": {$(seq 50 | sed 's/.*/"d&": "k&"/' | paste -sd ,)}}" >/srv/meter/state.json
      seq -f %g,old 2000 >/srv/meter/readings.csv
      # The drill Slow is meant for `tick` in its place, for which all other drills would have to wait.
      systemctl enable --now till
data: {box: [/srv/docs, /srv/till, /srv/meter]}
runbook: {path: RECOVERY.md}
probes:
  up: {on: box, run: "test ! -e /run/broken"}
settle: 10s
drills:
  Partial:
    cases:
      - name: partial
        inject: {on: box, run: "rm /srv/docs/*; touch /run/broken"}
        confirm: &broken {on: box, run: test -e /run/broken}
  Archive:
    cases:
      - name: archive
        backup: {on: box, run: "find /srv/docs -name old -exec mv -t /var/backups {} +"}
        inject: {on: box, run: "touch /run/broken"}
        confirm: *broken
  Slow:
    stepTimeout: 3m
    cases:
      - name: slow
        inject: {on: box, run: "touch /run/broken"}
        confirm: *broken
  Account:
    cases:
      - name: account
        inject: {on: box, run: "userdel ann; touch /run/broken"}
        confirm: *broken
  Conffile:
    cases:
      - name: conffile
        inject: {on: box, run: "echo junk >/etc/logrotate.conf; touch /run/broken"}
        confirm: *broken
  Certificate:
    cases:
      - name: certificate
        inject: {on: box, run: "rm /etc/ssl/certs/shop.pem; touch /run/broken"}
        confirm: *broken
  System:
    cases:
      - name: system
        inject: {on: box, run: "userdel ann; echo junk >/etc/logrotate.conf; rm /etc/ssl/certs/shop.pem; touch /run/broken"}
        confirm: *broken
  Till:
    cases:
      - name: till
        backup: &save-till {on: box, run: "systemctl stop till; tar -C / -cf /var/backups/till.tar srv/till; systemctl start till"}
        inject: &delete-till {on: box, run: "systemctl stop till; rm -r /srv/till; touch /run/broken"}
        confirm: *broken
  NoNames:
    cases:
      - name: no names
        backup: *save-till
        inject: *delete-till
        confirm: *broken
  NoBalances:
    cases:
      - name: no balances
        backup: *save-till
        inject: *delete-till
        confirm: *broken
  Meter:
    cases:
      - name: meter
        backup: &save-meter {on: box, run: "systemctl stop till; tar -C / -cf /var/backups/meter.tar srv/meter; systemctl start till"}
        inject: &delete-meter {on: box, run: "systemctl stop till; rm -r /srv/meter; touch /run/broken"}
        confirm: *broken
  NoDevices:
    cases:
      - name: no devices
        backup: *save-meter
        inject: *delete-meter
        confirm: *broken
  Get:
    cases:
      - name: get
        inject: {on: box, run: "touch /run/broken"}
        confirm: *broken
  Post:
    cases:
      - name: post
        inject: {on: box, run: "touch /run/broken"}
        confirm: *broken
