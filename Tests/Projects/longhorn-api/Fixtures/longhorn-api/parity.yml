components:
  - component: Longhorn
    prod: Longhorn 1.10 with the v1 data engine
    kind: absence
    reason: its images cannot be had without the internet, so there are only objects and folders of its shape
    cannotShow: [anything that Longhorn's controllers and engines do]
