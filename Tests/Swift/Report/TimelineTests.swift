import Evidence
import Foundation
import Testing

@testable import Report

/// A timeline shows the events of a case on one clock, and where the case stopped.
@Suite struct TimelineTests {
    private let fixture: FixtureStore

    init() throws { fixture = try FixtureStore() }

    @Test func aPassedCaseToScale() throws {
        let one = try fixture.evidence(of: fixture.passed)
        let timeline = try #require(Timeline(of: one))
        #expect(timeline.moments.map(\.name) == ["steady", "fault", "confirmed", "healthy again"])
        #expect(timeline.steps.map(\.line) == [26, 48, 57, 67, 88, 96, 104])
        #expect(timeline.steps.map(\.role) == [.agent, .agent, .human, .agent, .human, .agent, .agent])
        #expect(timeline.steps[2].answers.map(\.gave) == ["share-1", "share-2", "share-3"])
        #expect(timeline.steps[4].answers.map(\.gave) == ["operator-token"])
        #expect(timeline.lanes.map(\.store) == ["app", "git", "postgres", "vault", "volume"])
        for lane in timeline.lanes {
            let outage = one.verdict.outageSeconds[lane.store] ?? nil
            let drawn = lane.outage.map { $0.upperBound - $0.lowerBound } ?? 0
            #expect(
                abs(drawn - (outage ?? -1)) < 0.01, "\(lane.store): the verdict and the drawing agree")
        }
        #expect(FailingPoint(of: one, steps: timeline.steps) == nil)
        #expect(abs((one.declaredSeconds ?? 0) - 210) < 0.01, "three and a half minutes of a person")
    }

    @Test func `the table, the case and the picture leave out the same wait`() throws {
        let confirmed = try #require(try fixture.evidence(of: fixture.passed).moment(.confirmed))
        let failure = #""fields":{"probe":"pods","from":"\#(confirmed)","to":"\#(confirmed + 9)"}"#
        try fixture.edit(fixture.passed.appending(path: "journal.jsonl")) { text in
            let number = text.count { $0 == "\n" } + 1
            text +=
                #"{"at":30,"kind":"note","n":\#(number),"t":"2026-11-25T15:31:00.000Z","text":"",\#(failure)}"#
            text += "\n"
        }
        try fixture.edit(fixture.passed.appending(path: "verdict.json")) {
            $0.replace(
                #/"recoverySeconds" : [\d.]+/#,
                with: #""recoverySeconds": 5.1, "waitedSeconds": 2, "probeFailedSeconds": {"pods": 9}"#)
        }
        let html = try fixture.html()
        for shown in [
            "\"Longest outage\">pods 7.0 s<", ">pods 7.0 s</span>", "probe pods failed for about 7.0 s",
            "\"Recovery\">5.1 s of", ">healthy after 5.1 s<", "class=\"uncounted\"",
            "all failures of probe pods</th><td data-label=\"Took\">9.0 s<",
        ] {
            #expect(html.contains(shown), "\(shown)")
        }
    }

    @Test(arguments: [(0.0, 3.0, 3.0), (3, 5, 1), (4.5, 5.5, 0), (2, 9, 5), (7, 9, 2)])
    func `only the part of a failure within the wait is left out`(from: Double, to: Double, counted: Double) {
        #expect(ProbeFailure(probe: "pods", from: from, to: to, seen: "").seconds(outside: 4...6) == counted)
    }

    @Test func aFailedCaseStopsAtItsStep() throws {
        let one = try fixture.evidence(of: fixture.failed)
        let timeline = try #require(Timeline(of: one))
        let point = try #require(FailingPoint(of: one, steps: timeline.steps))
        #expect(point.step == 1 && point.words == "the step at line 55, in line 58")
        #expect(timeline.lanes.first { $0.store == "vault" }?.isOutForGood == true)
        #expect(timeline.lanes.first { $0.store == "app" }?.outage == nil)
    }

    @Test func aCutOffCaseStopsInItsStep() throws {
        try fixture.edit(fixture.failed.appending(path: "journal.jsonl")) { text in
            let lines = text.split(separator: "\n").prefix {
                !$0.contains("\"line\":55") || $0.contains("started")
            }
            text = lines.joined(separator: "\n") + "\n{\"at\":12.2,\"ki"
        }
        let one = try fixture.evidence(of: fixture.failed)
        let steps = try #require(Timeline(of: one)).steps
        let point = try #require(FailingPoint(of: one, steps: steps))
        #expect(point.step == 1 && point.words == "cut off in the step at line 55")
        #expect(one.problems == ["The journal's last line was cut off and is left out."])
    }

    @Test(arguments: [
        ("steady", "its journal is empty"), ("inject", "before the fault: the steady state"),
        ("confirmed", "the fault, which was not confirmed"), ("ledger", "after it was healthy again"),
        ("verdict", "after every write was read back"),
    ])
    func withoutAFailedStepThePhaseIsTold(_ missing: String, _ words: String) throws {
        try fixture.edit(fixture.passed.appending(path: "journal.jsonl")) { text in
            text = text.split(separator: "\n").prefix { !$0.contains("\"kind\":\"\(missing)\"") }
                .map { "\($0)\n" }.joined()
        }
        try fixture.edit(fixture.passed.appending(path: "verdict.json")) {
            $0 = $0.replacing("\"passed\"", with: "\"failed\"")
                .replacing("\"reason\" : \"the section", with: "\"reason\" : \"not whole: the section")
        }
        let one = try fixture.evidence(of: fixture.passed)
        let point = FailingPoint(of: one, steps: StepSpan.all(in: one.events))
        #expect(point == FailingPoint(words: words, step: nil))
    }

    /// If the verdict's reason names no line, the journal tells where the case stopped.
    ///
    /// That is at the last step, or after it if the journal says that the section was followed to its end.
    @Test(arguments: [
        (false, FailingPoint(words: "the step at line 104", step: 6)),
        (true, FailingPoint(words: "after the section's last step", step: nil)),
    ])
    func aReasonWithoutALineStopsWhereTheJournalDoes(
        _ isFollowed: Bool, _ expected: FailingPoint
    ) throws {
        try fixture.edit(fixture.passed.appending(path: "journal.jsonl")) { text in
            let lines = text.split(separator: "\n").prefix { !$0.contains("\"kind\":\"whole\"") }
            text = lines.joined(separator: "\n") + "\n"
            let end = #"{"at":17.9,"kind":"followed","n":22,"steps":7,"t":"2026-11-25T15:30:51.900Z"}"#
            if isFollowed { text += end + "\n" }
        }
        try fixture.edit(fixture.passed.appending(path: "verdict.json")) {
            $0 = $0.replacing("\"passed\"", with: "\"failed\"")
        }
        let one = try fixture.evidence(of: fixture.passed)
        #expect(FailingPoint(of: one, steps: StepSpan.all(in: one.events)) == expected)
    }

    /// A killed case leaves only the draft of its verdict, which names no fault, so the journal is asked.
    @Test func aKilledCaseTellsWhatWasBroken() throws {
        try fixture.edit(fixture.passed.appending(path: "verdict.json")) {
            $0 = $0.replacing(#/"fault" : \{[^}]*\}/#, with: #""fault" : null"#)
        }
        let one = try fixture.evidence(of: fixture.passed)
        #expect(one.verdict.fault == nil)
        #expect(one.fault == .init(kind: "vault operator seal", target: "pi1", confirmed: true))
    }

    @Test func ticksAreRoundAndFew() {
        #expect(Scale(end: 21.4).ticks == [0, 5, 10, 15, 20])
        #expect(Scale(end: 1100).ticks == [0, 300, 600, 900])
        #expect([0, 30, 90, 3900].map(Scale.clock) == ["0:00", "0:30", "1:30", "1:05:00"])
    }

    @Test func labelsKeepOutOfEachOthersWay() {
        var placer = LabelPlacer(rows: 2)
        let rows = [10.0, 11, 12, 90].map { placer.place("fault 7.5 s", kind: "fault", at: $0)?.row }
        #expect(rows == [0, 1, nil, 0])
        #expect(placer.place("healthy again", kind: "", at: 100)?.place == "right:0%;top:18px")
    }
}
