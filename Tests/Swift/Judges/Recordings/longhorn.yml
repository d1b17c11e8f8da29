# Cases of Examples/k3s-longhorn with real Longhorn 1.10.1. cases.yml explains the keys. The results are model-labelled.
# They were recorded by hand with `--record`, in the lab that the example's README describes. So `make recordings` leaves them alone.

longhorn-node-loss: {drill: NodeLoss, result: passed}
longhorn-dump-restore: {drill: DumpRestore, result: passed}
longhorn-engine-still-runs: {drill: DataRescue, case: the engine still runs, result: passed}
longhorn-job-in-no-group:
  {result: failed,
   says: ["kubernetes: claim tools/data-vault-0: no longer saved, since longhorn-system/nightly-backup leaves no copy"]}
