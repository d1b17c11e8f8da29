import DrillKit
import DrillTesting
import Testing

/// A migration half applies.
///
/// - Breaks: one statement of three fails, and the next drops the column that it should have converted.
/// - The runbook: sets the changed table aside, restores it from the newest dump, and says what is lost.
/// - Fails: when the app stays broken, a row from before the dump or of another table is gone, the loss is not
///   reported, or a step fails.
@Suite(.skipped(without: DrillCase.of))
struct BadMigration {
    @Test("A migration stopped halfway", arguments: try DrillCase.of("BadMigration"))
    func aMigrationStoppedHalfway(_ one: DrillCase) async throws { try await drill(one) }
}
