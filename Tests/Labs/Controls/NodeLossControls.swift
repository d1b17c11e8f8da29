import DrillKit
import DrillTesting
import Evidence
import Runbooks
import Testing

/// Drills of NodeLoss with something changed: a step of the section is missing, no machine is lost, or a peer is late.
@Suite(.onRequest, .lab())
struct NodeLossControls {
    /// The machine whose loss needs the most steps: what was only there comes back from backups.
    static let database = Control(experiment: .nodeLoss, name: "pi2, with the database")

    @Test func aMachineThatIsThereIsUnproven() async throws {
        let verdict = try await Self.database.verdict("fault switched off", fault: SwitchedOff.init)
        #expect(verdict.result == .unproven)
        #expect(verdict.reason.contains("still reaches pi2"), "\(verdict.reason)")
    }

    /// Vault's leader, and the machine that runs the app.
    static let leader = Control(experiment: .nodeLoss, name: "pi1, Vault's leader")

    /// The plays must wait for that peer: a brick is replaced only if all of them reach its machine.
    @Test func aPeerThatIsLateIsWaitedFor() async throws {
        let verdict = try await Self.leader.verdict(
            "a peer is late", dueToPass: true, fault: { PeerLate("pi3", after: $0) })
        #expect(verdict.result == .passed, "\(verdict.reason)")
    }

    /// Removals that still pass, each with its reason.
    static let mayGo = [
        "Take the lost machine out":
            "raft takes the new machine for the old one while two others know better",
        "Wait until it lets you in": "Ansible is still starting when the machine lets somebody in",
        "If it was pi2, bring the database": "here it was pi1; the loss of pi2 fails without it",
        "Wait until all three nodes": "settling checks the voters all the same",
        "Wait until all three replicas": "settling waits for the heal all the same",
        "Wait until the app says": "settling asks the app all the same",
        "tell the off-site box": "here it was pi1; the loss of pi3 fails without it",
    ]

    @Test("each step removed in turn", arguments: Self.leader.inTurn)
    func removed(_ removal: Removal) async throws {
        try await Self.leader.fails(without: removal, butFor: Self.mayGo)
    }

    /// Only the loss of the database's machine needs this step.
    @Test func aLostDatabaseDoesNotComeBackByItself() async throws {
        try await Self.database.fails(without: "If it was pi2, bring the database")
    }

    /// The lab itself is whole without this step, and nothing in it says that its last backups have stopped.
    @Test func aBoxThatDoesNotKnowTheNewMachineIsFoundOut() async throws {
        let backups = Control(experiment: .nodeLoss, name: "pi3, with the backups")
        let verdict = try await backups.fails(without: "tell the off-site box")
        #expect(verdict.reason.contains("none yet of base, git, postgres, volume"), "\(verdict.reason)")
    }
}
