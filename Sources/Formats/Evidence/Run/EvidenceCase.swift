package import Basics
package import Foundation

/// One case's evidence, open for writing: its journal, its verdict, and its two entries in the chain.
package final class EvidenceCase: Sendable {
    /// The case's folder.
    package let folder: URL
    /// The case's journal, open for writing.
    package let journal: Journal

    private let book: CaseBook
    private let begun: AppendedEntry
    private let mutation: String?

    /// Writes the draft, which stays the verdict if the case is cut off, and enters the beginning in the chain.
    init(folder: URL, draft: Verdict, redactor: Redactor, book: CaseBook, begun: AppendedEntry? = nil) throws
    {
        self.folder = folder
        self.book = book
        mutation = draft.mutation
        journal = try Journal(creating: folder.appending(path: CaseFiles.journal), redactor: redactor)
        var draft = draft
        draft.result = .unproven
        draft.reason = Verdict.noVerdictYet
        draft.finished = nil
        self.begun = try begun ?? book.begin(Self.write(draft, redactor, to: folder), in: folder)
    }

    /// Restarts the case with an empty journal and ledger, for another sandbox; do not finish the old instance.
    package func beginningAgain(_ draft: Verdict, redactor: Redactor) throws -> EvidenceCase {
        for file in journals { try? FileManager.default.removeItem(at: file.usual) }
        return try EvidenceCase(folder: folder, draft: draft, redactor: redactor, book: book, begun: begun)
    }

    /// Keeps journal and ledger under other names while the case begins again.
    package func setAside() throws {
        for file in journals { try FileManager.default.moveItem(at: file.usual, to: file.aside) }
    }

    /// Restores the journal and ledger that were set aside, over the newer ones, so this instance can be finished.
    package func putBack() throws {
        for file in journals where rename(file.aside.path, file.usual.path) != 0 {
            throw EvidenceError.system("put back", file.aside.path, errno: errno)
        }
    }

    /// Removes the journal and ledger that were set aside, since they have not been searched for secrets.
    package func discardSetAside() throws {
        for file in journals { try FileManager.default.removeItem(at: file.aside) }
    }

    private var journals: [(usual: URL, aside: URL)] {
        [CaseFiles.journal, CaseFiles.ledger].map {
            (folder.appending(path: $0), folder.appending(path: "first-\($0)"))
        }
    }

    /// Writes the data that the verdict was judged from to `record.json`, without secrets; the chain does not cover it.
    package func keep(record: some Encodable) throws {
        let scan = SecretScan(knowing: journal.redactor)
        func isClean(_ data: Data) -> Bool {
            scan.findings(in: String(decoding: data, as: UTF8.self), of: CaseFiles.record).isEmpty
        }
        let encoder = JSONEncoder()
        encoder.outputFormatting = .withoutEscapingSlashes
        var data = try encoder.encode(record)
        if !isClean(data) {
            data = try encoder.encode(
                journal.redactor.redact(JSONDecoder().decode(JSONValue.self, from: data)))
            guard isClean(data) else { throw DrillError("a part of it looks like a secret") }
        }
        try Files.replace(folder.appending(path: CaseFiles.record), with: data)
    }

    /// The file of the verdict, `verdict.json`.
    package var verdictFile: URL { folder.appending(path: CaseFiles.verdict) }

    /// Ends the case: records the verdict in the journal, replaces the draft with it, and enters it in the chain.
    ///
    /// Before that, secrets are removed from the case's files. `finished` is set to now if it is still null. Call this once,
    /// and write nothing more into the case's folder, because the entry holds the digests of its files. If the entry cannot
    /// be made, the verdict's file is changed to unproven, or removed.
    ///
    /// - Returns: The verdict as it was written, without secrets, so that it can be printed.
    @discardableResult
    package func finish(_ verdict: Verdict) throws -> Verdict {
        var verdict = verdict
        // A case that began as a mutation must not end as a verdict that counts.
        verdict.mutation = verdict.mutation ?? mutation
        let event = try journal.record(.verdict(.init(result: verdict.result, reason: verdict.reason)))
        verdict.finished = verdict.finished ?? event.t
        verdict = try withoutSecrets(verdict)
        let written = try Self.write(verdict, journal.redactor, to: folder)
        do {
            try book.end(written, in: folder, begun: begun)
            return written
        } catch {
            verdict.result = .unproven
            verdict.explain("its result could not be recorded in the chain: \(error)")
            verdict.survey?.factsInReason = nil
            // On a full disk this write may fail too; a case without a verdict also counts as unproven.
            if (try? Self.write(verdict, journal.redactor, to: folder)) == nil {
                try? FileManager.default.removeItem(at: verdictFile)
            }
            throw error
        }
    }

    /// Removes secrets from journal, ledger and verdict; the returned verdict has a note if unknown secrets were found.
    private func withoutSecrets(_ verdict: Verdict) throws -> Verdict {
        var search = LastSearch(knowing: journal.redactor)
        try search.clean(journal: journal.url)
        try search.clean(ledger: folder.appending(path: CaseFiles.ledger))
        var cleaned = try search.clean(verdict)
        if !search.lookalikes.isEmpty {
            cleaned.note(
                "What looks like \(search.lookalikes.sorted().joined(separator: " and ")) was removed from the "
                    + "evidence. See which command prints it.")
        }
        return cleaned
    }

    /// Writes a verdict without its secrets; returns what was written.
    private static func write(_ verdict: Verdict, _ redactor: Redactor, to folder: URL) throws -> Verdict {
        let data = try EvidenceJSON.pretty.encode(redactor.redact(EvidenceJSON.tree(verdict)))
        try Files.replace(folder.appending(path: CaseFiles.verdict), with: data)
        return try EvidenceJSON.decoder.decode(Verdict.self, from: data)
    }
}
