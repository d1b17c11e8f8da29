# A verdict older than this does not count.
maxAgeDays: 40
# Stand-ins of parity.yml that count for a class of changes all the same.
grants: []
# What must have passed beside the drills, by profile and class, such as {sandbox: {ansible: [Apply]}}.
checks: {}
