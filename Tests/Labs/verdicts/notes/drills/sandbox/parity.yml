components:
  - component: machines
    prod: one server
    kind: substitution
    here: {name: Debian, version: bookworm, observe: '. /etc/os-release; echo "$VERSION_CODENAME"'}
    reason: a drill must not touch the real one
    cannotShow: [faults of hardware]
