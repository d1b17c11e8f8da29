import Evidence
import Report
import Testing

/// What the report says about providers, notes and cases that were not run.
@Suite struct ProviderReportTests {
    private let fixture: FixtureStore
    private let run: EvidenceRun

    init() throws {
        fixture = try FixtureStore()
        run = try fixture.addContainerRun()
    }

    private func html(_ runs: [String], asked: [AskedCase] = []) throws -> String {
        try RunReport(runs: runs, asked: asked, in: fixture.store).html()
    }

    @Test func `shows the provider, its limits, a note and the command for a case that was not run`() throws {
        let html = try html([run.id])
        #expect(html.contains("profile cluster on containers,"))
        #expect(html.contains("<li>A killed machine loses no unflushed write.</li>"))
        #expect(
            html.contains(
                "<p class=\"note remark\">At prod&#39;s daily dump that is up to a day of writes.</p>"))
        #expect(html.contains("Needs clock. Run it with <code>make drill PROVIDER=qemu</code>"))
        #expect(html.contains("<strong>1</strong> not run"))
        #expect(html.contains(">1 of 1 cases failed</h1>"), "a case that was not run has no verdict")
    }

    @Test func `lists failures first and the rest by drill, and says a repeated note once`() throws {
        let run = try fixture.store.openRun(RunRecord(), signedBy: nil)
        let results: KeyValuePairs<String, Verdict.Result> = [
            "B": .passed, "D": .failed, "A": .passed, "C": .unproven,
        ]
        for (drill, result) in results {
            var verdict = Verdict(drill: drill, case: "one")
            let one = try run.beginCase(verdict, redactor: .none)
            (verdict.result, verdict.reason, verdict.notes) = (result, "for the test", ["The same note."])
            try one.finish(verdict)
        }
        let html = try html([run.id])
        #expect(html.matches(of: /<th scope="row"><a [^>]*>(\w) . one/).map(\.1) == ["D", "C", "A", "B"])
        #expect(html.ranges(of: "The same note.").count == 1)
    }

    @Test func `tells profiles and providers apart when there are several`() throws {
        let html = try html([FixtureStore.run, run.id])
        #expect(
            html.contains("DatabaseDrop / one table dropped (cluster)</a> <span class=\"aside\">containers<"))
        #expect(html.contains("(lab)</a> <span class=\"aside\">qemu (emulation)<"))
    }

    @Test func `a case that another provider ran is not listed as not run`() throws {
        var record = RunRecord()
        (record.profile, record.provider) = ("cluster", "qemu")
        let other = try fixture.store.openRun(record, signedBy: nil)
        var verdict = Verdict(drill: "PowerCut", case: "clocks long past")
        verdict.sandbox = .init(of: record)
        try other.beginCase(verdict, redactor: .none).finish(verdict)
        #expect(try !html([run.id, other.id]).contains("> not run<"))
    }

    @Test func `a case that a game day asked for and nobody ran is unproven`() throws {
        let asked = AskedCase(profile: "cluster", drill: "PowerCut", case: "clocks long past")
        let html = try html([run.id], asked: [asked])
        #expect(html.contains("<strong>1</strong> unproven") && !html.contains("> not run<"))
    }
}
