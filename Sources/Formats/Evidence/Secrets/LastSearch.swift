import Foundation
import Ledger

/// The search for secrets in a case's files before the chain takes their digests, after which nothing can be removed.
///
/// It catches what could not be redacted at the time of writing: a secret that a step created but stored only later, errors
/// that the ledger's client quotes, and text that merely looks like a secret.
struct LastSearch {
    private let redactor: Redactor
    /// The kinds of text that were removed because they looked like a secret, such as `a Vault token`.
    private(set) var lookalikes: Set<String> = []

    init(knowing redactor: Redactor) { self.redactor = redactor }

    /// The text without known secrets, and without what looks like one.
    mutating func clean(_ text: String) -> String {
        SecretLook.all.reduce(redactor.redact(text)) { text, look in
            guard !look.places(in: text).isEmpty else { return text }
            lookalikes.insert(look.what)
            return look.removed(from: text)
        }
    }

    /// The value with every string in it cleaned.
    mutating func clean(_ value: JSONValue) -> JSONValue { value.mapStrings { clean($0) } }

    /// Rewrites the lines of a case's journal that hold a secret.
    mutating func clean(journal: URL) throws {
        try Self.rewrite(journal) { line in
            guard let value = try? EvidenceJSON.decoder.decode(JSONValue.self, from: line) else { return nil }
            let cleaned = clean(value)
            return cleaned == value ? nil : try EvidenceJSON.line.encode(cleaned)
        }
    }

    /// Rewrites the lines of a ledger that hold a secret, without changing how the ledger is judged.
    mutating func clean(ledger: URL) throws {
        var prefix = ""
        try Self.rewrite(ledger) { data in
            guard let line = try? EvidenceJSON.decoder.decode(LedgerLine.self, from: data) else { return nil }
            prefix = line.prefix ?? prefix
            var cleaned = line
            cleaned.detail = line.detail.map { clean($0) }
            if let content = line.content,
                content != LedgerContent.of(store: line.store ?? "", prefix: prefix, number: line.number ?? 0)
            {
                cleaned.content = clean(content)
            }
            return cleaned == line ? nil : try EvidenceJSON.line.encode(cleaned)
        }
    }

    /// Replaces each line for which `change` returns a new one; does nothing if the file does not exist.
    private static func rewrite(_ file: URL, _ change: (Data) throws -> Data?) throws {
        guard FileManager.default.fileExists(atPath: file.path) else { return }
        let newline = UInt8(ascii: "\n")
        let lines = try Data(contentsOf: file).split(separator: newline, omittingEmptySubsequences: false)
        let changed = try lines.map { try change(Data($0)) ?? $0 }
        if changed != lines { try Files.replace(file, with: Data(changed.joined(separator: [newline]))) }
    }
}
