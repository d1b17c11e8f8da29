# Each project gets this file, unless it has its own.
components:
  - component: machines
    prod: a server
    kind: substitution
    here: {name: a Debian machine in a sandbox, version: bookworm, observe: '. /etc/os-release; echo "$VERSION_CODENAME"'}
    reason: this lab only tests verdicts
    cannotShow: [anything about a real one]
