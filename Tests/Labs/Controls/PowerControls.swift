import DrillKit
import DrillTesting
import Evidence
import Runbooks
import Testing

/// Drills of PowerCut that must not pass.
///
/// A step of the section is missing, the power stays on, or machines report data as written to disk when it is not.
@Suite(.onRequest, .lab())
struct PowerControls {
    /// In this case every step has something to do, even the one that sets the clocks.
    static let stale = Control(experiment: .powerCut, name: "clocks stale at boot")
    static let scattered = Control(experiment: .powerCut, name: "some unflushed writes kept")
    static let atOnce = Control(experiment: .powerCut, name: "all at once")

    @Test func aPowerThatStaysOnIsUnproven() async throws {
        let verdict = try await Self.atOnce.verdict("fault switched off", fault: SwitchedOff.init)
        #expect(verdict.result == .unproven)
        #expect(verdict.reason.contains("still answers"), "\(verdict.reason)")
    }

    /// A database that acknowledges writes which are only in memory loses them, and the ledger shows it.
    @Test func aDatabaseWithoutFsyncLosesWrites() async throws {
        try await fails(
            Self.atOnce, "fsync off", fault: { SettingOff("fsync", before: $0) },
            as: { $0.ledger.lostWrites?["postgres"] != nil })
    }

    /// A disk that reports flushes but keeps the data in its cache affects everything that the machine stores.
    @Test func aDiskThatIgnoresFlushesLosesWrites() async throws {
        try await fails(
            Self.atOnce, "disks that lie", fault: { LyingDisks(before: $0) },
            as: { $0.ledger.lostWrites != nil })
    }

    /// Some pages are half written, and the log has no full copies to repair them with, so the database does not start.
    @Test func aDatabaseWithoutFullPagesIsDamaged() async throws {
        try await fails(
            Self.scattered, "full_page_writes off", fault: { SettingOff("full_page_writes", before: $0) },
            as: { $0.steps.last?.command.contains("pg_switch_wal") == true })
    }

    /// Expects at least one of three power cuts to fail the drill for the given reason.
    ///
    /// A single cut may do no harm, since the kernel sometimes writes the data to the disk in time.
    private func fails(
        _ control: Control, _ label: String, fault: (any Fault) -> any Fault, as due: (Verdict) -> Bool
    ) async throws {
        var reasons: [String] = []
        for attempt in 1...3 {
            let verdict = try await control.verdict("\(label), attempt \(attempt)", fault: fault)
            if verdict.result == .failed, due(verdict) { return }
            reasons.append("\(verdict.result): \(verdict.reason)")
        }
        Issue.record("three power cuts did no such harm: \(reasons)")
    }

    /// Removals that still pass, each with its reason.
    static let mayGo = [
        "The database": "it replays its log by itself, and settling waits for it",
        "Wait until all three nodes": "settling checks the voters all the same",
        "Wait until the app says": "settling asks the app all the same",
    ]

    /// Steps that only some runs need, each with its reason; without one, a drill passes or fails by chance.
    static let aMatterOfLuck = [
        "Wait until each of them lets you in":
            "the next step asks each machine at once, and its ssh comes up about when the hands are done",
        "The volume: wait":
            "what was cut off before its name was synced heals only when somebody asks for it by name",
    ]

    @Test("each step removed in turn", arguments: Self.stale.inTurn.filter { !$0.isAmong(aMatterOfLuck) })
    func removed(_ removal: Removal) async throws {
        try await Self.stale.fails(without: removal, butFor: Self.mayGo)
    }

    /// Pairs of steps to swap: a step cannot come before the one that it depends on.
    static let swaps = [
        Swap(
            first: "Go to the machines", second: "Set the clocks",
            reason: "a dark machine has no clock to set"),
        Swap(
            first: "Set the clocks", second: "Log in with your own token",
            reason: "with clocks a year behind no certificate is valid yet"),
        Swap(
            first: "Vault: ask every node", second: "Unseal each sealed node",
            reason: "nobody knows which nodes are sealed"),
        Swap(
            first: "Unseal each sealed node", second: "Wait until one node is active",
            reason: "no sealed node becomes active"),
        Swap(
            first: "Wait until one node is active", second: "The app: it starts",
            reason: "nobody knows which node gives a secret-id"),
        Swap(
            first: "The volume", second: "The database", due: .passed, reason: "neither stands on the other"),
    ]

    @Test("steps in the other order", arguments: stale.inTurn(swaps))
    func swapped(_ swap: Swap) async throws {
        try await Self.stale.comesToWhatIsDue(swap)
    }

    /// Vault may be unsealed before the volume is back, since its data is on each machine's own disk.
    @Test func vaultDoesNotWaitForTheVolume() async throws {
        let volume = try Self.stale.removal(of: "The volume: wait").step
        let unsealing = try [
            "Vault: ask every node", "Unseal each sealed node", "Wait until one node is active",
        ]
        .map { try Self.stale.removal(of: $0).step }
        let verdict = try await Self.stale.verdict("Vault before the volume", dueToPass: true) { plan in
            for step in unsealing { plan.section = plan.section.moving(step, before: volume) }
        }
        #expect(verdict.result == .passed, "\(verdict.reason)")
    }
}
