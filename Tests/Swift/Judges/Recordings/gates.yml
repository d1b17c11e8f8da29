# The section of Canary, judged as a change.
canary-right: {lab: cluster, drill: Canary, result: passed, warns: ["claim canary/data"]}
canary-replaces-erp: {lab: cluster, drill: Canary, base: canary-replaces-erp, result: failed}
