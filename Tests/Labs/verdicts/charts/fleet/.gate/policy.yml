# A verdict older than this does not count.
maxAgeDays: 40
# Each case with a section must once have failed with an empty one: drillctl mutate DRILL --only empty
emptySectionMustFail: true
# If a drill restores real backups, a change of that data must also pass on them: drillctl apply --after DRILL
realBackupsMustPass: true
# Stand-ins of parity.yml that you accept for a class of changes.
grants: []
# What must have passed beside the drills, by profile and class. `Apply` applies the change to the base's lab.
# The gate then also requires the drills that restore the data which the change has touched.
checks:
  sandbox:
    ansible: [Apply]
    vault: [Apply]
    postgres: [Apply]
    gitops: [Apply]
    dns: [Apply]
    storage: [Apply]
    kubernetes: [Apply]
    pki: [Apply]
