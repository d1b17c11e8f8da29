import Boundary
import Evidence
import Ledger
import Machines
import Synchronization

/// The archive of the database's log has been broken for a while, unnoticed, when something else goes wrong.
///
/// The archive command reports success and does nothing, so the server deletes log segments that exist nowhere else.
/// Nobody can bring back what was written meanwhile, and the section must say so.
final class ArchiveBroken: CompoundFault {
    let fault: any Fault
    let condition = "with an archive that was broken before"
    /// For how many seconds the archive was broken, by sandbox id, since parallel sandboxes share this object.
    private let broken = Mutex<[String: Double]>([:])
    private static let segments = 3

    /// Breaks the archive some time before a fault.
    init(before fault: any Fault) { self.fault = fault }

    /// Where the inner fault is confirmed from, plus the disk of the archive.
    var vantage: String { fault.vantage + ", and the archive's own disk" }

    /// The loss that the archive normally allows, plus the time for which it was broken.
    func concessions(in lab: Lab) -> [StoreKind: Double] {
        guard let promise = lab.concessions(losing: Database.machine)[.postgres] else { return [:] }
        return [.postgres: promise + broken.withLock { $0[lab.sandbox.id] ?? 0 }]
    }

    /// Replaces the archive command with one that does nothing, and waits until a segment is gone for good.
    func makeSo(in lab: Lab) async throws {
        let database = lab.database
        _ = try await database.ask("ALTER SYSTEM SET archive_command = '/bin/true'")
        _ = try await database.ask("SELECT pg_reload_conf()")
        let began = ContinuousClock.now
        // In each round the clients write for a while, then the segment with their writes is ended.
        for _ in 0..<Self.segments {
            try await Task.sleep(for: .seconds(5))
            _ = try await database.ask("SELECT pg_switch_wal()")
        }
        try await eventually(
            "the server has deleted its old WAL segments", within: .seconds(400), every: .seconds(1)
        ) {
            _ = try await database.ask("CHECKPOINT")
            _ = try await database.ask("SELECT pg_switch_wal()")
            guard try await Self.lost(lab) != nil else {
                throw NotYet("the server still has all WAL segments that the archive lacks")
            }
        }
        let seconds = began.duration(to: .now).seconds
        broken.withLock { $0[lab.sandbox.id] = seconds }
    }

    /// Confirms the fault itself, and that there is a segment of the log which neither machine has.
    func confirm(in lab: Lab) async throws -> String {
        let seen = try await fault.confirm(in: lab)
        guard let lost = try await Self.lost(lab) else {
            throw DrillError(
                "no segment of the log is lost", next: "the archive was not broken for long enough")
        }
        return "\(seen); nobody has \(lost)"
    }

    /// The first segment after the archive's last one, if the server has deleted it.
    private static func lost(_ lab: Lab) async throws -> LogSegment? {
        let archive = try await DatabaseArchive(on: lab.sandbox.machine(Database.backups))
        guard let gap = archive.end?.next else { return nil }
        let own = try await lab.database.ask("SELECT name FROM pg_ls_waldir()").split(separator: "\n")
        return own.contains { $0 == gap.description } ? nil : gap
    }
}
