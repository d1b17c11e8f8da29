import DrillManifest
import Evidence
import Foundation
import Ledger
import Surveys
import Testing

@testable import Judges

/// The verdict on a drill, by how far it came, what ended it, and what the host did.
struct RulingTests {
    /// A drill in which every phase was done, in time and without a loss.
    private func verdict(_ change: (inout CaseRecord) throws -> Void = { _ in }) throws -> Verdict {
        var record = CaseRecord(Verdict(drill: "VaultSeal", case: "sealed"))
        (record.draft.recoverySeconds, record.draft.budgetSeconds) = (60, 60)
        (record.injected, record.confirmed, record.healthy) = (2, 2, 62)
        (record.section.isFollowed, record.section.hasSucceededStep) = (true, true)
        try record.read([(1, "acknowledged"), (3, "acknowledged")], found: [1, 2])
        try change(&record)
        return Ruling.verdict(on: record)
    }

    private let expired = Objection.failed(.health, "app: down", after: .init(from: 60, to: 100))

    @Test func `a drill passes when every phase was done`() throws {
        #expect(
            try verdict().said == "passed: the section brought the lab back, and nothing was lost from app")
        #expect(try verdict { $0.section.isByHand = true }.reason.hasPrefix("a person brought the lab back"))
    }

    @Test func `a lab that came back although no step did anything shows nothing of the section`() throws {
        func idle(_ change: (inout CaseRecord) -> Void) throws -> String {
            try verdict {
                $0.section.hasSucceededStep = false
                change(&$0)
            }.said
        }
        #expect(try idle { _ in }.hasPrefix("unproven: no step of the section ran"))
        let step = Verdict.Step(line: 4, role: .agent, command: "x", exit: 127, seconds: 0)
        #expect(try idle { $0.draft.steps = [step] }.hasPrefix("unproven: no step of the section succeeded"))
        #expect(try idle { $0.section.healsItself = true }.hasPrefix("passed"))
        #expect(try idle { $0.draft.mutation = "empty section" }.hasPrefix("passed"))
        #expect(try idle { $0.section.isByHand = true }.hasPrefix("passed"))
    }

    @Test func `there is no recovery time without a recovery`() throws {
        #expect(try verdict { $0.ending = expired }.recoverySeconds == nil)
        let doubted = try verdict { $0.doubts = [.unproven(.faultRemains, "no answer")] }
        #expect(doubted.said == "unproven: no answer" && doubted.recoverySeconds == nil)
        #expect(
            try verdict { $0.draft.recoverySeconds = 61 }.recoverySeconds == 61, "a late one is a recovery")
    }

    @Test func `whoever leaves a phase out does not pass`() throws {
        let without = "unproven: the drill ended without"
        #expect(try verdict { $0.confirmed = nil }.said == "\(without) confirming its fault")
        #expect(try verdict { $0.section.isFollowed = false }.said == "\(without) following its section")
        #expect(try verdict { $0.healthy = nil }.said == "\(without) waiting until the lab was healthy")
        #expect(try verdict { $0.ledger.readings = [] }.said == "\(without) checking its ledger")
    }

    @Test func `failed beats unproven, unless the run was cut off`() throws {
        func late(after ending: Objection) throws -> Verdict.Cause? {
            try verdict { ($0.draft.recoverySeconds, $0.ending) = (61, ending) }.cause
        }
        #expect(try late(after: expired) == .health)
        #expect(try late(after: .unproven(.survey, "no answer")) == .budget)
        #expect(try late(after: .unproven(.cutOff, Explanation([Verdict.wasCutOff]))) == .cutOff)
    }

    @Test(arguments: [(false, "failed"), (true, "unproven")])
    func `who is late proves nothing on emulated machines`(isEmulating: Bool, result: String) throws {
        let late = try verdict { ($0.host.isEmulating, $0.draft.recoverySeconds) = (isEmulating, 61) }
        #expect(late.said.hasPrefix("\(result): recovery took 1 min 01 s, the budget is 1 min 00 s"))
        #expect(try verdict { $0.host.isEmulating = isEmulating }.result == .passed)
    }

    @Test func `only a delay within the expired wait excuses it`() throws {
        func said(_ span: ClosedRange<Double>, share: Double) throws -> String {
            try verdict { ($0.ending, $0.host.delays) = (expired, [.init(span: span, share: share)]) }.said
        }
        let host = "unproven: the time ran out while this host was"
        #expect(try said(0...70, share: 0) == "failed: app: down")
        #expect(
            try said(70...100, share: 0).hasPrefix("\(host) suspended or paused, which took 30.0 s of 40.0 s")
        )
        #expect(
            try said(0...100, share: 0.1).hasPrefix(
                "\(host) busy with other work, which took 36.0 s of 40.0 s"))
    }

    @Test func `a run that was paused says so, and a long pause leaves no time and no pass`() throws {
        func paused(for seconds: Double, share: Double = 0) throws -> Verdict {
            try verdict { $0.host.delays = [.init(span: 1...(1 + seconds), share: share)] }
        }
        let long = try paused(for: 90)
        #expect(
            long.said.hasPrefix("unproven: this run was paused for 1 min 30 s, so its times do not count"))
        #expect(long.cause == .host && long.recoverySeconds == nil)
        let short = try paused(for: 4)
        #expect(short.result == .passed && short.notes?.contains { $0.contains("paused for 4.0 s") } == true)
        let busy = try paused(for: 90, share: 0.1)
        #expect(busy.result == .passed && busy.notes?.contains { $0.contains("paused") } != true)
    }

    @Test func `a sleeping host excuses a wait, and no lost write`() throws {
        func cause(found: [Int]) throws -> Verdict.Cause? {
            try verdict {
                ($0.ending, $0.host.slept) = (expired, 600)
                try $0.read([(1, "acknowledged"), (3, "acknowledged")], found: found, as: .broken)
            }.cause
        }
        #expect(try cause(found: [1, 2]) == .host && cause(found: [2]) == .ledger)
        #expect(try verdict { $0.host.slept = 600 }.cause == .host)
    }

    @Test(arguments: [true, false])
    func `a reading that timed out blames nobody, and lets nobody pass`(differs: Bool) throws {
        let before = LabSurvey(items: [.init(.unit, "cron", in: "box", states: [.runs])])
        let found = try verdict {
            var survey = SurveyRecord(before: before, plainRuns: [])
            survey.readings = [.init(differs ? LabSurvey() : before, length: 5, wait: .init(from: 0, to: 1))]
            survey.history.afterFault.unread = [
                .timeout(of: "its files", in: "box")
            ]
            ($0.survey, $0.rules) = (survey, RecoveryRules())
        }
        #expect(found.said.hasPrefix("unproven: a reading ran out of time: box: its files"))
    }
}

extension Verdict {
    var said: String { "\(result): \(reason)" }
}

extension CaseRecord {
    /// Gives it one store, whose writes were answered at these seconds; `found` is nil if it could not be read.
    mutating func read(
        _ answers: [(second: Int, event: String)], found: [Int]?,
        as occasion: LedgerRecord.Occasion = .recovered
    ) throws {
        var lines = [#"{"at":0,"detail":"write","event":"began","prefix":"p"}"#]
        for (index, answer) in answers.enumerated() {
            lines += ["sent", answer.event].map {
                #"{"at":\#(answer.second),"event":"\#($0)","number":\#(index + 1),"store":"app"}"#
            }
        }
        lines.append(#"{"at":90,"detail":"read","event":"began","prefix":"p"}"#)
        lines += (found ?? []).map {
            let content = LedgerContent.of(store: "app", prefix: "p", number: $0)
            return #"{"at":91,"content":"\#(content)","event":"found","number":\#($0),"store":"app"}"#
        }
        if let found { lines.append(#"{"at":92,"count":\#(found.count),"event":"read","store":"app"}"#) }
        ledger.stores = ["app"]
        ledger.readings = [try .init(occasion, at: 92, of: Data((lines.joined(separator: "\n") + "\n").utf8))]
    }
}
