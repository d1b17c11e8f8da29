import Foundation

/// Appends the entries for the cases of one run to the chain of their evidence folder.
struct CaseBook: Sendable {
    let log: ChainLog
    /// The evidence folder.
    let root: URL
    /// The run's record, which no longer changes once the first case has begun.
    @Indirect private(set) var record: RunRecord

    /// Appends the entry for the beginning of a case.
    func begin(_ draft: Verdict, in folder: URL) throws -> AppendedEntry {
        try log.append { try statement(draft, in: folder, link: $0, files: []) }
    }

    /// Appends the entry for the end of a case, with the digests of its files and a reference to the case's first
    /// entry.
    func end(_ verdict: Verdict, in folder: URL, begun: AppendedEntry) throws {
        let files = try CaseFiles(folder: folder, root: root).present()
        _ = try log.append { link in
            guard link.trail == begun.trail else {
                throw EvidenceError(
                    .brokenChain,
                    "\(log.file.path) was replaced while \(folder.lastPathComponent) ran, so its "
                        + "result cannot be recorded: do not change the evidence folder while drills run")
            }
            var link = link
            link.begun = begun.reference
            return try statement(verdict, in: folder, link: link, files: files)
        }
    }

    private func statement(
        _ verdict: Verdict, in folder: URL, link: ChainLink, files: [Statement.Resource]
    ) throws -> Statement {
        let place = CaseFiles(folder: folder, root: root)
        return Statement(
            verdict, of: record, link: link, folder: place.path, runFile: try place.run(), files: files)
    }
}
