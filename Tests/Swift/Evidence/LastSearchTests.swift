import Foundation
import Ledger
import Testing

@testable import Evidence

/// Secrets are removed from a case's files before the chain takes their digests.
struct LastSearchTests {
    private let scratch: Scratch
    private let one: EvidenceCase

    init() throws {
        scratch = try Scratch()
        one = try EvidenceStore(root: scratch.folder).openRun(RunRecord()).beginCase(
            .sample(), redactor: .none)
    }

    private func findings() throws -> [SecretFinding] {
        try SecretScan(knowing: Redactor(["new": "a-rotated-password"])).findings(at: scratch.folder).findings
    }

    @Test func `a secret that becomes known later is removed from journal and ledger`() throws {
        try one.journal.record(.note(.init("it is now a-rotated-password")))
        let ledger = one.folder.appending(path: CaseFiles.ledger)
        let lines = [
            LedgerLine(at: 1, event: .sent, store: "app", number: 1),
            LedgerLine(
                at: 2, event: .unknown, store: "app", number: 1, detail: "a-rotated-password is wrong"),
        ]
        try Data(lines.flatMap { try $0.encoded() }).write(to: ledger)
        #expect(try findings().count == 2)
        try one.journal.learn(["new": "a-rotated-password"])
        #expect(try one.finish(.sample()).notes == nil)
        #expect(try findings().isEmpty)
        #expect(
            try LedgerJournal(contentsOf: ledger.path).stores["app"]?.lastError == "[redacted:new] is wrong")
        #expect(try Journal.read(one.journal.url).events.count == 2)
    }

    @Test func `what only looks like a secret is removed too, and the verdict says so`() throws {
        let key = "-----BEGIN EC PRIVATE KEY-----\nMHcCAQEE\n-----END EC PRIVATE KEY-----"
        try one.journal.record(.note(.init("before \(key) after")))
        var verdict = Verdict.sample()
        verdict.reason = "it printed hvs." + String(repeating: "a", count: 24)
        let written = try one.finish(verdict)
        #expect(written.reason == "it printed [redacted:a Vault token]")
        #expect(
            written.notes?.first?.hasPrefix("What looks like a Vault token and a private key was removed")
                == true)
        #expect(try findings().isEmpty)
        #expect(try text(of: one.journal.url).contains("before [redacted:a private key] after"))
    }
}
