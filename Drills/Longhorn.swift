import DrillKit
import DrillTesting
import Testing

/// The drills of profile `k3s-longhorn`, where Vault keeps its data on a Longhorn volume with three replicas.
///
/// Vault's acknowledged writes are in a snapshot and in the volume's head. So a section loses some of them, and fails, if
/// it takes an old replica or only a part of one. The profile is in Examples/k3s-longhorn.
@Suite(.skipped(unless: DrillCase.areOfLonghorn))
struct Longhorn {
    /// - Breaks: bytes are flipped in one replica's snapshot, and Longhorn still calls the volume healthy.
    /// - The runbook: stops Vault, compares the replicas' digests, and has Longhorn rebuild the one that differs.
    /// - Fails: when the replicas still differ, or the damage was copied to the others.
    @Suite(.skipped(without: DrillCase.ofLonghorn))
    struct ReplicaCorruption {
        @Test("A replica is corrupted", arguments: try DrillCase.ofLonghorn("ReplicaCorruption"))
        func aReplicaIsCorrupted(_ one: DrillCase) async throws { try await drill(one) }
    }

    /// - Breaks: the same bytes, while Longhorn checks its snapshots every minute.
    /// - The runbook: only waits.
    /// - Fails: when Longhorn does not report that replica, or the replicas still differ.
    @Suite(.skipped(without: DrillCase.ofLonghorn))
    struct SelfHealing {
        @Test("Longhorn has found a corrupted replica", arguments: try DrillCase.ofLonghorn("SelfHealing"))
        func aCorruptedReplicaIsFound(_ one: DrillCase) async throws { try await drill(one) }
    }

    /// - Breaks: the node to which the volume is attached loses power.
    /// - The runbook: moves Vault and its volume to another node, and later brings the dead one back.
    /// - Fails: when the volume has not moved, or its third replica is not rebuilt.
    @Suite(.skipped(without: DrillCase.ofLonghorn))
    struct NodeLoss {
        @Test("A node is dead", arguments: try DrillCase.ofLonghorn("NodeLoss"))
        func aNodeIsDead(_ one: DrillCase) async throws { try await drill(one) }
    }

    /// - Breaks: Longhorn's objects of the volume are deleted, and all machines lose power.
    /// - The runbook: creates the objects from a dump, so that they take their folders back.
    /// - Fails: when the volume is empty or old, or has lost its snapshot.
    @Suite(.skipped(without: DrillCase.ofLonghorn))
    struct DumpRestore {
        @Test("Restore the objects from a dump", arguments: try DrillCase.ofLonghorn("DumpRestore"))
        func theObjectsAreRestored(_ one: DrillCase) async throws { try await drill(one) }
    }

    /// - Breaks: the objects are deleted and there is no dump. Old folders lie beside those of the replicas.
    /// - The runbook: stops the engine, finds the folder with the last writes, and copies its data into a new volume.
    /// - Fails: when the new volume lacks an acknowledged write.
    @Suite(.skipped(without: DrillCase.ofLonghorn))
    struct DataRescue {
        @Test("Copy the data into a new volume", arguments: try DrillCase.ofLonghorn("DataRescue"))
        func theDataIsCopied(_ one: DrillCase) async throws { try await drill(one) }
    }

    /// - Breaks: Vault's container is killed.
    /// - The runbook: waits for the next one, and unseals it.
    /// - Fails: when Vault stays sealed, or its secrets are not delivered.
    @Suite(.skipped(without: DrillCase.ofLonghorn))
    struct VaultSeal {
        @Test("Vault is sealed", arguments: try DrillCase.ofLonghorn("VaultSeal"))
        func vaultIsSealed(_ one: DrillCase) async throws { try await drill(one) }
    }
}
