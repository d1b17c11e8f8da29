import Testing

@testable import DrillLab
@testable import FaultsAndProbes
@testable import Provisioning

struct ReplicaDigestsTests {
    /// Two snapshots in replicas on pi1, pi2 and so on; only the digests of the second are given.
    private func digests(_ second: String?...) -> ReplicaDigests {
        let each = second.enumerated().map { index, digest in
            (
                ReplicaFolder(node: "pi\(index + 1)", disk: "/d", name: "v"),
                ["first": "same", "second": digest].compactMapValues(\.self)
            )
        }
        return ReplicaDigests(
            snapshots: ["first", "second"], digests: Dictionary(uniqueKeysWithValues: each))
    }

    /// What is wrong, if the replicas on these nodes contain injected damage.
    private func problem(_ digests: ReplicaDigests, damagedOn nodes: String...) -> String? {
        let damaged = nodes.map {
            (ReplicaFolder(node: $0, disk: "/d", name: "v"), ["volume-snap-second.img"])
        }
        do {
            try digests.requireIdentical(damaged: Dictionary(uniqueKeysWithValues: damaged))
        } catch { return "\(error)" }
        return nil
    }

    @Test func equalReplicasAreIdentical() {
        #expect(digests("good", "good").difference == nil)
        #expect(problem(digests("good", "good")) == nil)
    }

    @Test func aDifferenceNamesEachReplica() {
        let message = "snapshot second differs: pi1:/d/replicas/v good, pi2:/d/replicas/v bad"
        #expect(digests("good", "bad").difference == message)
        #expect(problem(digests("good", "bad")) == message)
    }

    @Test func aMissingImageNeitherDiffersNorIsIdentical() {
        #expect(digests("good", nil).difference == nil)
        #expect(problem(digests("good", nil)) == "pi2:/d/replicas/v has no image of snapshot second")
    }

    @Test func damageIsNoRecoveryThoughTheDigestsAreEqual() {
        #expect(
            problem(digests("same", "same"), damagedOn: "pi1", "pi2")
                == "volume-snap-second.img is corrupted in every replica: the damage was copied")
        #expect(
            problem(digests("same", "same"), damagedOn: "pi2")
                == "pi2:/d/replicas/v still has the damage, in volume-snap-second.img")
    }
}
