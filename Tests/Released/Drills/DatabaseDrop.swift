import DrillKit
import DrillTesting
import Testing

/// A database is damaged or gone, and everybody else goes on writing.
///
/// - Breaks: a database is dropped; a migration drops a table; the server's folder is deleted; a page has other bytes
///   than were written; or a table is dropped after the archive of the log had been broken for a while.
/// - The runbook: finds the moment of the damage in the log, brings up a copy from just before it beside the running
///   server, and copies back only what is missing. It restores the whole server only if nothing else is left.
/// - Fails: when undamaged data lost a write, damaged data is not as it was just before, the new timeline has no fresh
///   base backup, a lease and its role do not match, a loss that nobody can repair is not reported, or a step fails.
@Suite(.lab())
struct DatabaseDrop {
    @Test("A database is damaged or gone", arguments: Experiment.databaseDrop.asked)
    func aDatabaseIsDamagedOrGone(_ one: ExperimentCase) async throws {
        try await drill("DatabaseDrop", case: one.name) { drill in
            try await drill.steadyState(of: one)
            try await drill.inject(one.fault)
            try await drill.confirm()
            try await drill.followSection(of: one)
            try await drill.settle()
            try await drill.checkLedger()
        }
    }
}
