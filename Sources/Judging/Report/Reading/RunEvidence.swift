import Evidence
import Foundation

/// One run, read for a report.
struct RunEvidence: Sendable {
    let name: String
    /// The run's record; nil if `run.json` cannot be read.
    @Indirect private(set) var record: RunRecord?
    /// Why there is no record.
    let problem: String?
    /// Its cases, in the order in which they began.
    let cases: [CaseEvidence]
    /// The cases that its provider could not run.
    let skipped: [SkippedCase]

    /// Reads a run of a store, the latest without a name; throws `EvidenceError` when there is none.
    init(_ id: String? = nil, in store: EvidenceStore) throws {
        let folder = try store.runFolder(id)
        name = folder.lastPathComponent
        do {
            record = try RunRecord(run: folder)
            problem = nil
        } catch {
            record = nil
            problem = "\(error)"
        }
        let list = try VerdictList(run: folder)
        cases = list.cases.map(CaseEvidence.init).sorted { $0.verdict.started < $1.verdict.started }
        skipped = list.skipped
    }
}
