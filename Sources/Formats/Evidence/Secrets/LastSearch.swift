import Basics
import Foundation
import Ledger

/// The search for secrets in a case's files before the chain takes their digests, after which nothing can be removed.
///
/// It catches what could not be redacted at the time of writing: a secret that a step created but stored only later, and
/// errors that the ledger's client quotes.
struct LastSearch {
    private let redactor: Redactor
    /// The kinds of text that were removed, now or earlier, because they looked like a secret, such as `a Vault token`.
    private(set) var lookalikes: Set<String> = []

    init(knowing redactor: Redactor) { self.redactor = redactor }

    /// The verdict without known secrets, and without what looks like one.
    mutating func clean(_ verdict: Verdict) throws -> Verdict {
        let data = try EvidenceJSON.line.encode(redactor.redact(EvidenceJSON.tree(verdict)))
        noteMarks(in: data)
        return try EvidenceJSON.decoder.decode(Verdict.self, from: data)
    }

    /// Rewrites the lines of a case's journal that hold a secret.
    mutating func clean(journal: URL) throws {
        try rewrite(journal) { [redactor] line in
            guard let value = try? EvidenceJSON.decoder.decode(JSONValue.self, from: line) else { return nil }
            let cleaned = redactor.redact(value)
            return cleaned == value ? nil : try EvidenceJSON.line.encode(cleaned)
        }
    }

    /// Rewrites the lines of a ledger that hold a secret, without changing how the ledger is judged.
    mutating func clean(ledger: URL) throws {
        var prefix = ""
        try rewrite(ledger) { [redactor] data in
            guard let line = try? EvidenceJSON.decoder.decode(LedgerLine.self, from: data) else { return nil }
            prefix = line.prefix ?? prefix
            var cleaned = line
            cleaned.detail = line.detail.map { redactor.redact($0) }
            if let content = line.content,
                content != LedgerContent.of(store: line.store ?? "", prefix: prefix, number: line.number ?? 0)
            {
                cleaned.content = redactor.redact(content)
            }
            return cleaned == line ? nil : try EvidenceJSON.line.encode(cleaned)
        }
    }

    /// Replaces each line for which `change` returns a new one; does nothing if the file does not exist.
    private mutating func rewrite(_ file: URL, _ change: (Data) throws -> Data?) throws {
        guard FileManager.default.fileExists(atPath: file.path) else { return }
        let newline = UInt8(ascii: "\n")
        let lines = try Data(contentsOf: file).split(separator: newline, omittingEmptySubsequences: false)
        let changed = try lines.map { try change(Data($0)) ?? $0 }
        if changed != lines { try Files.replace(file, with: Data(changed.joined(separator: [newline]))) }
        noteMarks(in: try Data(contentsOf: file))
    }

    private mutating func noteMarks(in data: Data) {
        guard data.range(of: Data("[redacted:".utf8)) != nil else { return }
        lookalikes.formUnion(SecretLook.all.filter { data.range(of: Data($0.mark.utf8)) != nil }.map(\.what))
    }
}
