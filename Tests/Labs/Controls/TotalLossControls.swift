import DrillKit
import DrillTesting
import Evidence
import Runbooks
import Testing

/// Drills of TotalLoss that must not pass.
///
/// The machines are still there, the off-site copies are too old, or a step of the section is missing.
@Suite(.onRequest, .lab())
struct TotalLossControls {
    static let all = Control(experiment: .totalLoss, name: "all three machines lost")

    @Test func machinesThatAreThereAreUnproven() async throws {
        let verdict = try await Self.all.verdict("fault switched off", fault: SwitchedOff.init)
        #expect(verdict.result == .unproven)
        #expect(verdict.reason.contains("still answers"), "\(verdict.reason)")
    }

    /// At most 165 s of writes may be lost, but these copies end 300 s before the fault: 135 s too many are gone.
    @Test func copiesThatAreOlderThanPromisedAreFoundOut() async throws {
        let verdict = try await Self.all.verdict(
            "off-site copies stopped", fault: { OffsiteStopped(.seconds(300), before: $0) })
        #expect(verdict.result == .failed, "\(verdict.reason)")
        for store in verdict.ledger.concededSeconds.keys {
            #expect(verdict.reason.contains("\(store): lost"), "\(store) is not missed: \(verdict.reason)")
        }
    }

    /// Takes Vault's snapshot before the newest one, which is on the same disk.
    static let olderSnapshot = Edit.replacing(
        "tail -n 1", with: "tail -n 2 | head -n 1", inLineOf: "snapshot=$(find")

    @Test func anOlderSnapshotThanTheNewestIsLoss() async throws {
        try await Self.all.fails("an older snapshot", after: [Self.olderSnapshot], because: "vault: lost")
    }

    /// Removals that still pass, each with its reason.
    static let mayGo = [
        "See that nobody is there": "nobody is: it keeps people from the wrong section",
        "Wait until all three nodes": "settling checks the voters all the same",
        "Wait until the app says": "settling asks the app all the same",
    ]

    /// Steps that only some runs need, each with its reason; without one, a drill passes or fails by chance.
    static let aMatterOfLuck = [
        "Wait until each of them lets you in": "a new machine's ssh comes up about when the hands are done"
    ]

    /// If the plays find no backups, they create everything again, and empty.
    static let playsFirst = Swap(
        first: "Put back what pi3 kept", second: "Configure all three as the plays say",
        reason: "the plays make everything again where they find no backups")

    @Test func playsBeforeTheBackupsAreFoundOut() async throws {
        try await Self.all.comesToWhatIsDue(Self.playsFirst)
    }

    /// Steps that bring data back, each with what is lost without it; that shows only if clients have written for long.
    static let bringData = [
        "Put back what pi3 kept": "the database and the repositories",
        "Bring back the volume's files": "the same, and the uploads",
    ]

    @Test("each step removed in turn", arguments: Self.all.inTurn.filter { !$0.isAmong(aMatterOfLuck) })
    func removed(_ removal: Removal) async throws {
        try await Self.all.fails(
            without: removal, butFor: Self.mayGo,
            history: removal.isAmong(Self.bringData) ? nil : .seconds(20))
    }
}
