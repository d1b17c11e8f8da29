import Foundation
import Ledger
import Testing

@testable import Evidence

/// What a program has printed reaches the terminal and the local log, and never the evidence.
struct QuoteTests {
    private let scratch: Scratch
    private let one: EvidenceCase

    init() throws {
        scratch = try Scratch()
        one = try EvidenceStore(root: scratch.folder).openRun(RunRecord()).beginCase(
            .sample(), redactor: .none)
    }

    private var log: String { get throws { try text(of: LocalFiles(ofCase: one.folder).log) } }

    /// The text of all files but the local ones.
    private var evidence: String {
        get throws {
            try Files.regularFiles(below: scratch.folder.path).filter { !$0.contains("/local/") }
                .map { try text(of: URL(filePath: $0)) }.joined()
        }
    }

    @Test func `output is only in the local files, wherever it is quoted`() throws {
        let entries: [JournalEntry] = [
            .steady(.init(seen: ["web": "Zq0"], seconds: 1)),
            .confirmed(.init(fault: "stop", target: "web", vantage: "client", seen: "Zq1")),
            .stepFinished(
                .init(
                    line: 7, role: .agent, command: "restore", stdout: "Zq2", stderr: "Zq3", exit: 4,
                    seconds: 1)),
            .logged(.init(machine: "web", text: "Zq4")),
            ProbeFailure(probe: "web", from: 1, to: 2, seen: "Zq5").entry,
        ]
        for entry in entries { try one.journal.record(entry) }
        let lines = [
            LedgerLine(at: 1, event: .sent, store: "app", number: 1),
            LedgerLine(at: 2, event: .unknown, store: "app", number: 1, detail: "Zq6"),
        ]
        try Data(lines.flatMap { try $0.encoded() }).write(to: one.folder.appending(path: CaseFiles.ledger))
        var verdict = Verdict.sample()
        verdict.result = .failed
        verdict.explain("the backup failed: \(DrillError("Zq7", lastSeen: "Zq8"))")
        verdict.note("A job says `\("Zq9".asQuote)`.")
        try one.keep(record: verdict)

        let shown = try one.finish(verdict)
        #expect(shown.reason == "the backup failed: Zq7; last seen: Zq8")
        #expect(try (0...9).allSatisfy { try log.contains("Zq\($0)") })
        #expect(try !evidence.contains("Zq") && evidence.contains(#""command":"restore","exit":4"#))
        let list = try VerdictList(run: one.folder.deletingLastPathComponent().deletingLastPathComponent())
        #expect(list.verdicts.map(\.reason) == ["the backup failed: [withheld]; last seen: [withheld]"])
        #expect(list.verdicts.first?.notes == ["A job says `[withheld]`."])
        #expect(list.withLocalOutput.verdicts == [shown])
    }

    @Test func `an error keeps only the words that it declares as ours`() {
        struct Unknown: Error { let said = "Zq" }
        var play = DrillError("the task failed: Zq (site.yml)", next: "correct it")
        play.withoutOutput = "the task failed (site.yml)"
        let errors: [any Error] = [Unknown(), play, Hopeless("Zq")]
        #expect(
            errors.map(\.describedWithQuotes.withoutQuotes) == [
                "[withheld]", "the task failed[withheld]; next: correct it", "[withheld]",
            ])
    }

    @Test func `no cut lets a part of a quote through`() {
        var state: UInt64 = 7
        func random(below limit: Int) -> Int {
            state = state &* 6_364_136_223_846_793_005 &+ 1
            return Int(state >> 33) % limit
        }
        for _ in 0..<300 {
            let parts = (0..<4).map { _ in
                (0..<random(below: 300)).map { _ in ["Z", "Z", " ", "\n", "\u{2}", "\u{3}"][random(below: 6)]
                }.joined()
            }
            let text = parts.map { "ours: \($0.asQuote) " }.joined()
            let lines = text.split(separator: "\n").map(String.init)
            let length = random(below: 200)
            let cuts = [text, text.brief, text.shortened(to: length), text.cleanSuffix(length)] + lines
            #expect(!cuts.contains { $0.withoutQuotes.contains("Z") })
            #expect(text.withoutQuotes.components(separatedBy: "ours:").count == 5)
        }
    }

    @Test func `a secret that becomes known later is removed from journal and log`() throws {
        try one.journal.record(
            .note(.init("it is now a-rotated-password", fields: ["seen": "a-rotated-password"])))
        try one.journal.learn(["new": "a-rotated-password"])
        try one.finish(.sample())
        #expect(try !(evidence + log).contains("rotated") && log.contains("[redacted:new]"))
    }

    @Test(arguments: [
        (
            "--may-differ 'web: form http://shop/save?sig=Zq&a=1 (name)'",
            "--may-differ 'web: form http://shop/save?* (name)'"
        ),
        ("page https://shop/?Zq: status 500", "page https://shop/?*: status 500"),
        ("a redirect to /login?token=Zq.", "a redirect to /login?*."),
        ("Is it at http://shop/? See ls /tmp/a?.txt", "Is it at http://shop/? See ls /tmp/a?.txt"),
    ])
    func `an address loses its query`(text: String, cleaned: String) throws {
        var verdict = Verdict.sample()
        verdict.note(text)
        verdict.change = .init()
        verdict.change?.mayDiffer = ["page http://shop/?id=1"]
        let shown = try one.finish(verdict)
        #expect(try shown.notes == [cleaned] && text.withoutSecrets == cleaned && !evidence.contains("Zq"))
        #expect(shown.change?.mayDiffer == verdict.change?.mayDiffer)
    }
}
