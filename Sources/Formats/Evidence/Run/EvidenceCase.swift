package import Basics
package import Foundation
import Ledger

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

    /// Writes the data that the verdict was judged from to the local `record.json`, without known secrets.
    package func keep(record: some Encodable) throws {
        var data = try EvidenceJSON.line.encode(record)
        // Redacting a large record is slow, and seldom needed.
        let text = String(decoding: data, as: UTF8.self)
        if !SecretScan(knowing: journal.redactor).findings(in: text, of: CaseFiles.record).isEmpty {
            data = try journal.redactor.redact(json: data)
        }
        try journal.local.write(data, to: journal.local.record)
    }

    /// Removes what the stores have answered from the ledger, which is then judged as before; the clients must have ended.
    ///
    /// - Parameter isLogged: Whether their errors go to the local log.
    package func withholdOutputOfLedger(isLogged: Bool) throws {
        var prefix = ""
        var errors: [String] = []
        try rewrite(folder.appending(path: CaseFiles.ledger)) { data in
            // A damaged line stays damaged, so that the ledger does not seem sound.
            guard var line = try? EvidenceJSON.decoder.decode(LedgerLine.self, from: data) else {
                return Data(String.withheld.utf8)
            }
            prefix = line.prefix ?? prefix
            // The `detail` of `began` only says whether the client writes or reads.
            if let detail = line.detail, line.event != .began {
                errors.append("\(line.store ?? "the client"): \(detail)")
                line.detail = .withheld
            }
            let written = LedgerContent.of(store: line.store ?? "", prefix: prefix, number: line.number ?? 0)
            if let content = line.content, content != written { line.content = .withheld }
            return try EvidenceJSON.line.encode(line)
        }
        if isLogged { journal.log(errors.distinct.joined(separator: "\n"), titled: "errors of the clients") }
    }

    /// The file of the verdict, `verdict.json`.
    package var verdictFile: URL { folder.appending(path: CaseFiles.verdict) }

    /// Ends the case: records the verdict in the journal, replaces the draft with it, and enters it in the chain.
    ///
    /// Before that, secrets are removed from the case's files. `finished` is set to now if it is still null. Call this once,
    /// and write nothing more into the case's folder, because the entry holds the digests of its files. If the entry cannot
    /// be made, the verdict's file is changed to unproven, or removed.
    ///
    /// - Returns: The verdict with its quotes and without secrets, for the terminal.
    @discardableResult
    package func finish(_ verdict: Verdict) throws -> Verdict {
        var verdict = verdict
        // A case that began as a mutation must not end as a verdict that counts.
        verdict.mutation = verdict.mutation ?? mutation
        let event = try journal.record(.verdict(.init(result: verdict.result, reason: verdict.reason)))
        verdict.finished = verdict.finished ?? event.t
        try withholdOutputOfLedger(isLogged: true)
        try removeLateSecrets()
        let written = try Self.write(verdict, journal.redactor, to: folder)
        do {
            try book.end(written, in: folder, begun: begun)
            return (try? keepLocally(verdict)) ?? written
        } catch {
            verdict.result = .unproven
            verdict.explain("its result could not be recorded in the chain: \(String(describing: error))")
            verdict.survey?.factsInReason = nil
            // On a full disk this write may fail too; a case without a verdict also counts as unproven.
            if (try? Self.write(verdict, journal.redactor, to: folder)) == nil {
                try? FileManager.default.removeItem(at: verdictFile)
            }
            throw error
        }
    }

    /// Removes a secret that one step has printed, and only a later one has stored.
    private func removeLateSecrets() throws {
        let redactor = journal.redactor
        try rewrite(journal.url) { line in
            try EvidenceJSON.line.encode(
                redactor.evidence(of: EvidenceJSON.decoder.decode(JSONValue.self, from: line)))
        }
        guard let log = try? String(contentsOf: journal.local.log, encoding: .utf8) else { return }
        let cleaned = redactor.redact(log)
        if cleaned != log { try journal.local.write(Data(cleaned.utf8), to: journal.local.log) }
    }

    /// Replaces each line of a file; does nothing if the file does not exist.
    private func rewrite(_ file: URL, _ change: (Data) throws -> Data) throws {
        guard FileManager.default.fileExists(atPath: file.path) else { return }
        let newline = UInt8(ascii: "\n")
        let lines = try Data(contentsOf: file).split(separator: newline, omittingEmptySubsequences: false)
        let changed = try lines.map { $0.isEmpty ? $0 : try change(Data($0)) }
        if changed != lines { try Files.replace(file, with: Data(changed.joined(separator: [newline]))) }
    }

    private func keepLocally(_ verdict: Verdict) throws -> Verdict {
        let quoting = (verdict.checks ?? []).map { "\($0.name): \($0.seen)" } + (verdict.notes ?? [])
        journal.log(quoting.filter(\.hasQuote).joined(separator: "\n"), titled: "checks and notes")
        let data = try EvidenceJSON.pretty.encode(journal.redactor.local(verdict))
        try? journal.local.write(data, to: journal.local.verdict)
        return try EvidenceJSON.decoder.decode(Verdict.self, from: data)
    }

    /// Writes a verdict as evidence keeps it; returns what was written.
    private static func write(_ verdict: Verdict, _ redactor: Redactor, to folder: URL) throws -> Verdict {
        let data = try EvidenceJSON.pretty.encode(redactor.evidence(of: verdict))
        try Files.replace(folder.appending(path: CaseFiles.verdict), with: data)
        return try EvidenceJSON.decoder.decode(Verdict.self, from: data)
    }
}
