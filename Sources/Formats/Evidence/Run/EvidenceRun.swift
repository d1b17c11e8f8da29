package import Basics
package import Foundation
import Synchronization

/// One run's evidence, open for writing.
package final class EvidenceRun: Sendable {
    /// The run's folder.
    package let folder: URL

    private let log: ChainLog
    private let state: Mutex<State>

    private struct State {
        var record: RunRecord
        /// Whether a case has begun; from then on `run.json` must not change, because the chain holds its digest.
        var isSettled = false
        var skipped: [SkippedCase] = []
    }

    init(folder: URL, record: RunRecord, key: SigningKey?) throws {
        self.folder = folder
        log = ChainLog(in: folder.deletingLastPathComponent(), key: key)
        state = Mutex(State(record: record))
        try update { _ in }
    }

    /// The run's name.
    package var id: String { record.id }

    /// What is known of the run so far.
    package var record: RunRecord { state.withLock { $0.record } }

    /// Changes what is known of the run, and rewrites `run.json`.
    ///
    /// - Throws: ``EvidenceError`` with code `settled` once a case has begun, because the chain then holds the file's
    ///   digest.
    package func update(_ change: (inout RunRecord) -> Void) throws {
        try state.withLock { state in
            guard !state.isSettled else {
                throw EvidenceError(
                    .settled,
                    "\(folder.path)/run.json cannot be changed any more, since the chain contains "
                        + "its digest: record all facts about a run before its first case begins")
            }
            var record = state.record
            change(&record)
            var kept = record
            for index in kept.observed.indices { kept.observed[index].observed = kept.observed[index].seen }
            let cleaned = try Redactor.none.evidence(of: kept)
            try Files.replace(
                folder.appending(path: CaseFiles.run), with: EvidenceJSON.pretty.encode(cleaned))
            state.record = record
        }
    }

    /// Lists a case as not run; unlike ``update(_:)``, this may be called at any time, and twice for one case.
    package func skip(_ skipped: SkippedCase) throws {
        try state.withLock { state in
            guard !state.skipped.contains(skipped) else { return }
            try SkippedCase.write(state.skipped + [skipped], toRun: folder)
            state.skipped.append(skipped)
        }
    }

    /// Creates a new folder for a case, with sanitised names; if a case is run again, `-2`, `-3` and so on is appended.
    package func caseFolder(suite: String, case name: String) throws -> URL {
        let suiteFolder = folder.appending(path: SafeName.of(suite))
        try Files.makeFolders(suiteFolder)
        for attempt in 1...10_000 {
            let suffix = attempt == 1 ? "" : "-\(attempt)"
            let caseFolder = suiteFolder.appending(path: SafeName.of(name, suffix: suffix))
            if try Files.makeFolder(caseFolder) { return caseFolder }
        }
        throw EvidenceError(.system, "cannot find a free name for '\(name)' in \(suiteFolder.path)")
    }

    /// Begins a case: makes its folder and journal, writes `draft` as its verdict, and enters this in the chain.
    ///
    /// Until ``EvidenceCase/finish(_:)`` the verdict is unproven and has no end time, so a case that is killed still
    /// leaves a trace.
    package func beginCase(_ draft: Verdict, redactor: Redactor) throws -> EvidenceCase {
        let record = state.withLock { state in
            state.isSettled = true
            return state.record
        }
        return try EvidenceCase(
            folder: caseFolder(suite: draft.drill, case: draft.case), draft: draft, redactor: redactor,
            book: CaseBook(log: log, root: folder.deletingLastPathComponent(), record: record))
    }
}
