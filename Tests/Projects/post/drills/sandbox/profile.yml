# A mail server with one letter. Its probes ask only for units and ports, as drafted ones do.
schema: 4
root: ../..

production:
  inventory: hosts.ini
  networks: [192.0.2.10]

machines:
  post: {replaces: 192.0.2.10}

image:
  debian: bookworm
  user: admin
  offers: [dovecot-imapd, postfix]

provision:
  - ansible:
      inventory: drills/sandbox/inventory.yml
      playbook: [site.yml]

runbook:
  path: RECOVERY.md
  reading: wide

settle: 30s
probes:
  dovecot on post: {on: post, run: 'systemctl is-active dovecot'}
  postfix@- on post: {on: post, run: 'systemctl is-active postfix@-'}
  port 25 on post: {on: post, run: 'ss -Hltn sport = :25 | grep LISTEN'}
  port 143 on post: {on: post, run: 'ss -Hltn sport = :143 | grep LISTEN'}

drills:
  TheServiceIsDown:
    cases:
      - name: stopped
        inject: {on: post, run: systemctl stop dovecot}
        confirm: {on: post, run: '! systemctl is-active dovecot'}
