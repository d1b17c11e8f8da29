# The section of Canary, judged as a change.
canary-right: {lab: cluster, drill: Canary, result: passed, lists: ["claim canary/data is new data without a backup"]}
canary-replaces-erp: {lab: cluster, drill: Canary, base: canary-replaces-erp, result: failed}
