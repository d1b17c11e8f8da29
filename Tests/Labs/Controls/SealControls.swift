import DrillKit
import DrillTesting
import Evidence
import Runbooks
import Testing

/// Drills of VaultSeal that must not pass: the section is wrong, the human makes a mistake, or there is no fault.
///
/// Each is a whole drill on a real lab. It shows that the runbook is what recovers, and nothing else.
@Suite(.onRequest, .lab())
struct SealControls {
    /// The hardest case: all nodes sealed, so that every node must be unsealed by the section.
    static let allSealed = Control(experiment: .vaultSeal, name: "all three processes killed")

    @Test func aFaultThatIsSwitchedOffIsUnproven() async throws {
        let verdict = try await Self.allSealed.verdict("fault switched off", fault: SwitchedOff.init)
        #expect(verdict.result == .unproven)
        #expect(verdict.reason.contains("not confirmed"))
    }

    @Test func aWrongShareFails() async throws {
        let wrong = String(repeating: "A", count: 44)
        let verdict = try await Self.allSealed.verdict("wrong share") { $0.slips = ["share-2": wrong] }
        #expect(verdict.result == .failed)
        #expect(verdict.failedLine == Self.unsealing, "\(verdict.reason)")
    }

    /// The line at which a share is typed.
    static var unsealing: Int? {
        let plan = try? Workshop().plan(drill: allSealed.experiment.name, case: allSealed.name)
        return plan?.section.lines(holding: typo.words).first?.number
    }
    static let twoShares = Edit.replacing("1 2 3", with: "1 2", inLineOf: "for share in")
    static let typo = Edit.replacing("operator", with: "opertaor", inLineOf: "vault operator unseal")

    /// Removals that still pass, each with its reason: these steps only look.
    static let onlyLooks = [
        "See why": "it shows a log, for the person who wonders",
        "Wait until all three nodes": "settling checks the voters all the same",
        "Read a secret back": "the ledger reads every acknowledged secret back",
        "If the app has no database": "here it has: its machine was not restarted",
        "Wait until the app says": "settling asks the app all the same",
    ]

    @Test("each step removed in turn", arguments: Self.allSealed.inTurn)
    func removed(_ removal: Removal) async throws {
        try await Self.allSealed.fails(without: removal, butFor: Self.onlyLooks)
    }

    /// The section must also recover a node that hangs, since sealing is not the only way to lose Vault.
    @Test func aNodeThatHangsIsRestartedAndUnsealed() async throws {
        let verdict = try await Self.allSealed.verdict(
            "active node hangs", dueToPass: true, fault: { _ in VaultHang(on: "pi1") })
        #expect(verdict.result == .passed, "\(verdict.reason)")
    }

    @Test func aMachineThatDoesNotRebootIsUnproven() async throws {
        let verdict = try await Control(experiment: .vaultSeal, name: "the app's machine rebooted")
            .verdict("fault switched off", fault: SwitchedOff.init)
        #expect(verdict.result == .unproven)
        #expect(verdict.reason.contains("pi1 answers sealed"), "\(verdict.reason)")
    }

    /// The app's secret-id for Vault was only in the machine's memory, so after a reboot it needs a new one.
    @Test func anAppThatLostItsWayInIsFoundOut() async throws {
        try await Control(experiment: .vaultSeal, name: "the app's machine rebooted")
            .fails(without: "If the app has no database")
    }

    @Test func oneShareTooFewFails() async throws {
        try await Self.allSealed.fails(
            "one share too few", after: [Self.twoShares], because: "no node became active")
    }

    /// Deletes the log that Vault writes into; to make room on a full disk, say.
    static let auditDeleted = Edit(of: "vault kv get") {
        $0 + "; for node in pi1 pi2 pi3; do ssh \"$node\" sudo rm /var/log/openbao/audit.log; done"
    }

    @Test func aVaultThatNobodyCanAuditIsFoundOut() async throws {
        try await Self.allSealed.fails(
            "audit log deleted", after: [Self.auditDeleted], because: "Vault has no audit log")
    }

    @Test func aTypoFailsAtItsLine() async throws {
        let verdict = try await Self.allSealed.verdict("typo") { plan in
            plan.section = plan.section.editing(Self.typo)
        }
        #expect(verdict.result == .failed)
        #expect(verdict.failedLine == Self.unsealing, "\(verdict.reason)")
    }
}
