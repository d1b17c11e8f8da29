import DrillKit
import Evidence
import Ledger
import Operator

/// Code that uses the released spelling of names which have been renamed since.
@available(*, deprecated)
func useRenamedNames(
    trail: EvidenceTrail, store: LedgerJournal.Store, entry: HumanTable.Entry, safe: SafeKeeping, lab: Lab
) async throws -> ErrandReport {
    let _: [TrailTrouble] = trail.troubles + trail.cases.flatMap(\.troubles)
    let _: [String?] = try safe.troubles() + [store.trouble]
    let run: ErrandRunner = { try await lab.perform($0) }
    return try await run(entry.errand ?? HumanErrand.bringBack)
}
