import Boundary
import DrillTesting
import Machines
import Testing

@testable import DrillKit
@testable import ProfileLab

/// The plays change nothing when they run again, and what they configure works.
@Suite(.onRequest, .lab())
struct PlayControls {
    /// A play that changes something at every run would do so in prod too.
    ///
    /// The plays are run for real, since `--check` skips every `raw` task; and as the operator, who has no root token.
    @Test func aSecondRunChangesNothing() async throws {
        try await LabBench.ofThisTest().visit("a second run of the plays") { sandbox in
            let play = "cd ~/lab && ansible-playbook --diff plays/site.yml --skip-tags first-time"
            let played = try await HostCommand.run(
                OperatorDesk(in: sandbox).command(["sh", "-ec", play]), deadline: .seconds(1800))
            #expect(played.succeeded, "\(played.lastWords)")
            let changes = played.text.matches(of: #/changed=([0-9]+)/#).map { String($0.1) }
            #expect(!changes.isEmpty && changes.allSatisfy { $0 == "0" }, "\(played.text.suffix(4000))")
        }
    }

    /// A restarted database must archive its log by itself, since the backups promise to lose 45 s at most.
    ///
    /// Drills end the log's segments themselves, so they would not notice a server that ignores `archive_timeout`.
    /// Without the SIGHUP in `postgresql.service`, a server ignores it for five minutes after its start.
    @Test func aDatabaseThatStartedAnewArchivesByItself() async throws {
        try await LabBench.ofThisTest().visit("the archive after a restart") { sandbox in
            try await sandbox.machine(Database.machine).mustRun(
                ["systemctl", "restart", "postgresql"], deadline: .seconds(90), failing: "no restart")
            let current = "CREATE TABLE noted (); SELECT pg_walfile_name(pg_current_wal_insert_lsn())"
            let segment = try #require(
                LogSegment(name: try await Database(in: sandbox).ask(current, in: "erp")))
            try await eventually("\(segment) is archived", within: .seconds(120), every: .seconds(2)) {
                let archive = try await DatabaseArchive(on: sandbox.machine(Database.backups))
                if let lack = archive.lack(to: segment) { throw NotYet(lack) }
            }
        }
    }
}
