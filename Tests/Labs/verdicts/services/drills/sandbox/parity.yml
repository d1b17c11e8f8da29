# How the sandbox differs from production. Every verdict repeats this.
components:
  - component: machines
    prod: 'the hosts of hosts'
    kind: substitution
    here: {name: Debian machines in a sandbox, version: bookworm, observe: '. /etc/os-release; echo "$VERSION_CODENAME"'}
    reason: a drill must not touch the real ones
    cannotShow: [faults of hardware, how long things take in production]
