# Cases of Examples/k3s-longhorn with real Longhorn 1.10.1.
# They were recorded by hand with `--record`, in the lab that the example's README describes. So `make recordings` leaves them alone.

longhorn-replica-corruption: {drill: ReplicaCorruption, result: passed}
longhorn-self-healing: {drill: SelfHealing, result: passed}
longhorn-node-loss: {drill: NodeLoss, result: passed}
longhorn-dump-restore: {drill: DumpRestore, result: passed}
longhorn-data-rescue: {drill: DataRescue, result: passed}
longhorn-engine-still-runs: {drill: DataRescue, case: the engine still runs, result: passed}

# Wrong sections.
longhorn-old-folder: {drill: DataRescue, result: failed, says: ["vault: 13 writes are lost"]}
longhorn-good-replica-deleted: {drill: ReplicaCorruption, result: failed, says: [snapshot drill-p7s98 differs]}

# Changes. The example's probe `volumes` demands three replicas.
longhorn-two-replicas:
  {result: failed, says: [with 2 of 3 replicas],
   lists: [replicas of claim tools/data-vault-0 are 2 instead of 3]}
longhorn-job-in-no-group:
  {result: failed,
   says: ["kubernetes: claim tools/data-vault-0: no longer saved, since longhorn-system/nightly-backup leaves no copy"]}
longhorn-harmless-setting: {result: passed}

# On one VM, with a mounted volume.
longhorn-mounted-vault-seal: {drill: VaultSeal, result: passed}
longhorn-mounted-replica-corruption: {drill: ReplicaCorruption, result: passed}
longhorn-mounted-dump-restore: {drill: DumpRestore, result: passed}
