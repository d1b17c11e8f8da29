import Evidence
import Foundation
import Testing

@testable import Report

/// What the page's HTML must contain, and what it must never contain.
@Suite struct ReportTests {
    private let fixture: FixtureStore

    init() throws { fixture = try FixtureStore() }

    @Test func beginsWithTheCasesAndThenWhatFailed() throws {
        let html = try fixture.html()
        #expect(html.contains(">1 of 2 cases failed</h1>"))
        let link = try #require(html.firstRange(of: "href=\"#case-2-step-2\""))
        let trust = try #require(html.firstRange(of: "id=\"trust\""))
        let table = try #require(html.firstRange(of: "<table"))
        #expect(html[table.lowerBound...].hasPrefix("<table class=\"stack cases\">"))
        #expect(table.lowerBound < link.lowerBound && link.lowerBound < trust.lowerBound)
        #expect(
            html.contains(
                "<td data-label=\"Longest outage\">vault 4.2 s</td>"
                    + "<td data-label=\"Recovery\">3 min 53 s of 10 min 00 s</td>"
                    + "<td data-label=\"Writes lost\">0 of 94</td>"))
        #expect(html.contains("<details class=\"step failed\" id=\"case-2-step-2\" open>"))
        #expect(html.contains("9 parts are replaced or absent"))
        #expect(html.contains("Isolation was verified when the run began: all 17 checks passed."))
    }

    @Test func removesSecretsThatAnOlderReleaseHasLeftInAJournal() throws {
        let token = "hvs." + String(repeating: "a", count: 24)
        try fixture.edit(fixture.failed.appending(path: "journal.jsonl")) {
            $0.replace(#""stdout":""#, with: #""stdout":"\#(token)\n"#)
        }
        let html = try fixture.html()
        #expect(html.contains("[redacted:a Vault token]"))
        #expect(!html.contains(token))
    }

    /// A game day has a run for each section, and eight copies of one list of stand-ins would bury the cases.
    @Test func tellsStandInsOnceUnlessTheyDiffer() throws {
        let (second, third) = ("20261125T160000Z-0002", "20261125T170000Z-0003")
        for run in [second, third] {
            try FileManager.default.copyItem(
                at: fixture.root.appending(path: FixtureStore.run), to: fixture.root.appending(path: run))
        }
        try fixture.edit(fixture.root.appending(path: "\(third)/run.json")) {
            $0.replace("OpenBao", with: "Vault itself")
        }
        let report = try RunReport(runs: [FixtureStore.run, second, third], in: fixture.store)
        let html = try report.html()
        #expect(html.matches(of: #/"Here">OpenBao/#).count == 1)
        #expect(html.matches(of: #/"Here">Vault itself/#).count == 1)
        #expect(html.matches(of: #/are the same as in run/#).count == 1)
        #expect(html.contains("are the same as in run \(FixtureStore.run).</p>"))
        #expect(
            html.matches(of: #/Isolation was verified when the run began: all 17 checks/#).count == 3,
            "each run has its own proof")
    }

    @Test func nothingOfATranscriptBecomesMarkup() throws {
        let html = try fixture.html()
        #expect(!html.contains("<script"))
        #expect(html.contains("&lt;script&gt;document.title=&#39;owned&#39;&lt;/script&gt;"))
        #expect(html.contains("keys\u{2407}"), "a bell is shown, not rung")
        let isControl = { (scalar: Unicode.Scalar) in
            scalar.value < 0x20 && scalar != "\n" && scalar != "\t"
        }
        #expect(!html.unicodeScalars.contains(where: isControl))
    }

    @Test func namesTheLocalLogAndQuotesNothingOfIt() throws {
        let run = try fixture.store.openRun(RunRecord())
        var verdict = Verdict(drill: "NodeKill", case: "pi2")
        let one = try run.beginCase(verdict, redactor: Redactor(["share-1": "opensesame"]))
        try one.journal.record(.logged(.init(machine: "pi2", text: "bao[7]: <panic>\nat opensesame")))
        verdict.result = .failed
        try one.finish(verdict)
        let html = try RunReport(runs: [run.id], in: fixture.store).html()
        #expect(html.contains("\(run.id)/NodeKill/pi2/local/output.log") && !html.contains("panic"))
        let log = try String(contentsOf: LocalFiles(ofCase: one.folder).log, encoding: .utf8)
        #expect(log.hasPrefix("==> log of pi2 <==\nbao[7]: <panic>\nat [redacted:share-1]\n"))
    }

    @Test func needsNothingBesideIt() throws {
        let html = try fixture.html()
        for word in [" src=", "<link", "@import", "url(http", "href=\"http"] {
            #expect(!html.contains(word), "\(word) would be fetched")
        }
        #expect(html.contains("default-src 'none'"))
        #expect(html.matches(of: #/\{\{/#).isEmpty, "no tag of a template is left over")
    }

    @Test func everyLinkHasItsTarget() throws {
        let html = try fixture.html()
        let ids = html.matches(of: #/ id="([^"]*)"/#).map { String($0.1) }
        #expect(Set(ids).count == ids.count, "ids are unique")
        let named = html.matches(of: #/(?:href="#|aria-labelledby=")([^"]*)"/#).flatMap {
            $0.1.split(separator: " ")
        }
        for name in named { #expect(ids.contains(String(name)), "nothing is called \(name)") }
    }

    @Test func whatCannotBeReadIsShown() throws {
        try Data("{".utf8).write(to: fixture.passed.appending(path: "verdict.json"))
        try fixture.edit(fixture.failed.appending(path: "journal.jsonl")) {
            $0 = $0.replacing("\"n\":2,", with: "\"n\":7,")
        }
        try Data("nonsense\n".utf8).write(to: fixture.failed.appending(path: "ledger.jsonl"))
        try FileManager.default.removeItem(
            at: fixture.root.appending(path: "\(FixtureStore.run)/run.json"))
        let html = try fixture.html()
        #expect(
            html.contains("operator-seal-on-the-active-node"), "the case is there by its folder's name")
        #expect(html.contains("verdict.json cannot be read"))
        #expect(html.contains("The journal cannot be read"))
        #expect(html.contains("The ledger cannot be read"))
        #expect(html.contains("run.json cannot be read"))
        #expect(html.contains("Isolation was not proven in this run"))
    }

    @Test func brokenIsolationIsShownAboveTheCases() throws {
        try fixture.edit(fixture.root.appending(path: "\(FixtureStore.run)/run.json")) {
            $0 = $0.replacing("\"ok\" : true", with: "\"ok\" : false")
        }
        let html = try fixture.html()
        let wall = try #require(
            html.firstRange(of: "Isolation failed: 17 of 17 checks failed."))
        #expect(try wall.lowerBound < #require(html.firstRange(of: "<table")).lowerBound)
    }

    @Test func standInsAreATable() throws {
        let rows = try fixture.html().split(separator: "\n")
        let row = try #require(rows.first { $0.hasPrefix("<tr><th scope=\"row\">k3s") })
        #expect(row.contains("<td data-label=\"Here\">absent<"))
        #expect(row.contains("<td data-label=\"Cannot show\"><ul><li>"))
    }
}
