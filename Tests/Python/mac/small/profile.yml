# The smallest lab whose drills have suites in Drills/.
schema: 4
production: {networks: [192.0.2.10]}
machines: {box: {memory: 512MiB}}
provision: {run: touch /srv/open, on: box}
runbook: {path: RECOVERY.md}
probes:
  open: {run: test -e /srv/open, on: box}
settle: 5s
drills:
  VaultSeal: &drill
    cases:
      - name: closed
        inject: {run: rm /srv/open, on: box}
        confirm: {run: "ssh box test ! -e /srv/open"}
  PowerCut: *drill
