import Evidence
import Foundation
import Machines
import Report
import Runbooks
import Testing

@testable import GameDay

/// The order in which a game day runs the drills, and when an interrupted game day is continued.
@Suite struct GameDayTests {
    static let map = """
        | profile | section | drill | cases | change classes | recovery budget | loss budget | section sha256 | last verdict | date | recovery |
        |---|---|---|---|---|---|---|---|---|---|---|
        | lab | All is lost | TotalLoss | all | recovery | 90 min | 0 writes | - | - | - | - |
        | cluster | Sealed | VaultSeal | one; two | vault | 10 min | 0 writes | - | - | - | - |
        | lab | Down | NodeKill | pi1; pi2 | recovery | 15 min | 0 writes | - | - | - | - |
        """

    static func plan() throws -> GameDayPlan {
        GameDayPlan(try RecoveryMap(text: map, name: "RECOVERY_MAP.md").rows)
    }

    static func binding(_ changes: [String: String] = [:]) -> GameDayBinding {
        GameDayBinding(
            parts: ["commit": "a", "runbook of lab": "b", "plays of lab": "c", "files of lab": "d"]
                .merging(changes) { $1 })
    }

    @Test func profileByProfile() throws {
        let plan = try Self.plan()
        #expect(
            plan.rows.map { "\($0.profile) \($0.drill)" } == [
                "lab TotalLoss", "lab NodeKill", "cluster VaultSeal",
            ])
        #expect(plan.profiles == ["lab", "cluster"])
    }

    @Test func goesOnWithWhatIsUnfinishedAndTheSame() throws {
        let last = GameDayState(binding: Self.binding())
        let start = try GameDayStart(after: last, binding: Self.binding())
        #expect(start.state == last)
        #expect(start.reason == "resuming the game day \(last.id)")
    }

    @Test func beginsAnewWhereAnythingChangedAndSaysWhat() throws {
        let last = GameDayState(binding: Self.binding())
        let start = try GameDayStart(
            after: last, binding: Self.binding(["runbook of lab": "x", "commit": "y"]))
        #expect(start.state.binding != last.binding)
        #expect(
            start.reason == "the game day \(last.id) is not resumed after changes to commit, runbook of lab")
        let asked = try GameDayStart(after: last, binding: Self.binding(), isNew: true)
        #expect(asked.reason?.contains("not resumed, as asked") == true)
    }

    @Test func aFinishedOneOrAnOldOneIsNotGoneOnWith() throws {
        var done = GameDayState(binding: Self.binding())
        done.finished = .now
        let after = try GameDayStart(after: done, binding: Self.binding())
        #expect(after.state.finished == nil)
        #expect(after.reason == "the game day \(done.id) has finished, so a new one starts")
        let old = GameDayState(
            binding: Self.binding(), started: Timestamp(Date(timeIntervalSinceNow: -4 * 24 * 3600)))
        #expect(
            try GameDayStart(after: old, binding: Self.binding()).reason?.contains("more than 3 days") == true
        )
    }

    @Test func theForecastFollowsThePaceOfThisSitting() throws {
        let cases = (1...24).map { AskedCase(profile: "lab", drill: "NodeKill", case: "\($0)") }
        let forecast = GameDayForecast(usual: Dictionary(uniqueKeysWithValues: cases.map { ($0, 100) }))
        #expect(forecast.remaining(cases, done: [], in: 0) == 2400)
        // Three times as slow as usual.
        #expect(forecast.remaining(Array(cases.dropFirst()), done: [cases[0]], in: 300) == 6900)
        #expect(GameDayForecast(usual: [:]).remaining(cases, done: [], in: 1) == nil)
    }

    @Test func `the longest cases start first, by their past times or else by their budgets`() throws {
        let plan = try Self.plan()
        let forecast = GameDayForecast(usual: [
            AskedCase(profile: "lab", drill: "TotalLoss", case: "all"): 100,
            AskedCase(profile: "lab", drill: "NodeKill", case: "pi1"): 50,
        ])
        #expect(
            forecast.longestFirst(plan.cases, in: plan).map(\.name) == ["pi2", "one", "two", "all", "pi1"])
    }

    @Test func neverTwoAtOnce() throws {
        var last = GameDayState(binding: Self.binding())
        last.running = ProcessIdentity.current
        #expect(throws: DrillError.self) { try GameDayStart(after: last, binding: Self.binding()) }
    }

    @Test func theStateSurvivesAndADamagedOneIsNotForgotten() throws {
        let root = FileManager.default.temporaryDirectory.appending(path: "gameday-\(UUID().uuidString)")
        defer { try? FileManager.default.removeItem(at: root) }
        let shelf = GameDayShelf(of: EvidenceStore(root: root))
        #expect(try shelf.latest() == nil)
        let state = GameDayState(binding: Self.binding())
        try shelf.save(state)
        // A file that somebody else left there is no game day.
        try Data().write(to: shelf.root.appending(path: "notes.txt"))
        #expect(try shelf.latest() == state)
        try Data("{".utf8).write(to: shelf.folder(of: state).appending(path: "state.json"))
        #expect(throws: DrillError.self) { try shelf.latest() }
    }

    @Test func aVerdictIsKeptAndWhatWasCutOffIsAskedAgain() throws {
        let root = FileManager.default.temporaryDirectory.appending(path: "gameday-\(UUID().uuidString)")
        defer { try? FileManager.default.removeItem(at: root) }
        let store = EvidenceStore(root: root)
        let state = GameDayState(binding: Self.binding())
        let row = try #require(try Self.plan().rows.dropFirst().first)
        func run(_ name: String, _ results: [Verdict.Result?], of day: String?) throws {
            var record = RunRecord()
            (record.gameDay, record.profile) = (day, "lab")
            let run = try store.openRun(record)
            for result in results {
                var draft = Verdict(drill: "NodeKill", case: name)
                draft.sandbox = .init(provider: "none", accelerator: "none", profile: "lab")
                let evidence = try run.beginCase(draft, redactor: Redactor([:]))
                guard let result else { continue }
                draft.result = result
                draft.reason = "for the test"
                try evidence.finish(draft)
            }
        }
        try run("pi1", [nil], of: state.id)
        #expect(
            try GameDayBoard(state, in: store).unanswered(among: GameDayPlan([row]).cases).map(\.name) == [
                "pi1", "pi2",
            ])
        // Its process died after it had written the verdict, and before the chain had it.
        let begun = try #require(try store.verdicts().cases.first)
        var verdict = begun.verdict
        (verdict.result, verdict.finished) = (.passed, .now)
        try EvidenceJSON.pretty.encode(verdict).write(to: begun.folder.appending(path: "verdict.json"))
        #expect(
            try GameDayBoard(state, in: store).unanswered(among: GameDayPlan([row]).cases).map(\.name) == [
                "pi1", "pi2",
            ])
        try run("pi1", [.passed], of: state.id)
        try run("pi2", [.passed], of: "another")
        #expect(
            try GameDayBoard(state, in: store).unanswered(among: GameDayPlan([row]).cases).map(\.name) == [
                "pi2"
            ])
        try run("pi2", [.failed, .unproven], of: state.id)
        let board = try GameDayBoard(state, in: store)
        #expect(
            board.unanswered(among: GameDayPlan([row]).cases).isEmpty,
            "a failed case is not asked until it passes")
        #expect(board.runs.count == 3)
        let closing = GameDayClosing(try Self.plan(), board, data: [])
        #expect(closing.lines[1] == ["lab", "Down", "failed", "1 of 2 passed", "- of 15 min 00 s"])
        #expect(closing.lines[0][2] == "unproven" && !closing.allPassed)
    }
}
