import DrillKit
import DrillTesting
import Testing

/// A database is damaged or gone, and everybody else goes on writing.
///
/// - Breaks: a database or a table is dropped or damaged, also when the newest backup is of no use.
/// - The runbook: restores what is missing from a backup, with the app's roles and leases.
/// - Fails: when undamaged data lost a write, more is lost than the backup lacks or the map allows, the app cannot
///   log in, or a step fails.
@Suite(.skipped(without: DrillCase.of))
struct DatabaseDrop {
    @Test("A database is damaged or gone", arguments: try DrillCase.of("DatabaseDrop"))
    func aDatabaseIsDamagedOrGone(_ one: DrillCase) async throws { try await drill(one) }
}
