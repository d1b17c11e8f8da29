# The section of Canary, judged as a change.
canary-right: {lab: cluster, drill: Canary, result: passed, warns: ["claim canary/data"]}
