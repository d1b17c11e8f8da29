import DrillManifest
import Evidence
import Foundation
import Judges
import Surveys
import Synchronization
import Testing

@testable import DrillEngine
@testable import Machines

/// The real choice of quiet runs, cache, queue and ruling, around a lab that is only imagined.
struct QuietRunTests {
    /// A case after which one thing is missing.
    private struct Case {
        let lacks: String
        var backup: String?
        var restarts = false, requests = false, seconds = 5.0
        let result: Verdict.Result
    }

    /// Each pair differs only in what allows its loss.
    private static let cases = [
        Case(lacks: "nothing", result: .passed), Case(lacks: "lease", result: .passed),
        Case(lacks: "old", backup: "archive", result: .passed),
        Case(lacks: "old", backup: "tar", result: .failed),
        Case(lacks: "socket", restarts: true, result: .passed), Case(lacks: "socket", result: .failed),
        Case(lacks: "stamp", seconds: 70, result: .passed),
        Case(lacks: "stamp", seconds: 20, result: .failed),
        // A request explains a few cells, and never a whole thing.
        Case(lacks: "token", requests: true, result: .failed), Case(lacks: "token", result: .failed),
        Case(
            lacks: "photo", backup: "archive", restarts: true, requests: true, seconds: 100, result: .failed),
    ]

    private static func survey(without gone: Set<String> = [], isRestarted: Bool = false) -> LabSurvey {
        var app = LabSurvey.Item(.unit, "app", in: "box", states: [.runs])
        app.about["pid"] = isRestarted ? "2" : "1"
        let names = ["lease", "old", "socket", "stamp", "token", "photo"].filter { !gone.contains($0) }
        return LabSurvey(items: [app] + names.map { .init(.configMap, $0, in: "box") })
    }

    private final class Host: Sendable {
        let folder = FileManager.default.temporaryDirectory.appending(path: "quiet-\(UUID())").path
        let made = Mutex(0)
        var cache: Cache { Cache(root: folder) }

        init() throws {
            try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        }
        deinit { try? FileManager.default.removeItem(atPath: folder) }

        /// One run of some cases, side by side as far as the host admits.
        func verdicts(of numbers: [Int], sandboxes: Int = 1, expired: Set<String> = []) async throws -> [Int:
            Verdict]
        {
            let queue = try Admission(
                runs: .open(environment: ["DRILL_RUNS": "\(folder)/runs"]),
                environment: ["DRILL_SANDBOXES": "\(sandboxes)"])
            let shared = QuietRuns.Shared()
            return try await withThrowingTaskGroup(of: (Int, Verdict).self) { group in
                var found: [Int: Verdict] = [:]
                for (place, number) in numbers.enumerated() {
                    // The queue is slow to move those that are far back in it.
                    if place > sandboxes, let (done, verdict) = try await group.next() {
                        found[done] = verdict
                    }
                    group.addTask {
                        let verdict = try await self.verdict(
                            of: cases[number], queue, shared, expired: expired)
                        return (number, verdict)
                    }
                }
                return try await group.reduce(into: found) { $0[$1.0] = $1.1 }
            }
        }

        private func verdict(
            of one: Case, _ queue: Admission, _ shared: QuietRuns.Shared, expired: Set<String>
        )
            async throws -> Verdict
        {
            var lab = ImaginedLab(backup: one.backup, queue: queue) { plan in
                let goes = [
                    "lease": true, "old": plan.takesBackup && one.backup == "archive",
                    "socket": plan.restarts,
                    "stamp": plan.seconds >= 40, "token": plan.repeatsRequests,
                ]
                return Churn(from: survey(), to: survey(without: expired.union(goes.filter(\.value).keys)))
            }
            lab.onRun = { self.made.withLock { $0 += 1 } }
            let runs = QuietRuns(lab: lab, cache: cache, shared: shared, mayReboot: true)
            return try await runs.besidePlainRuns(say: sayNothing) {
                let slot = try await queue.acquire(memoryMB: 1)
                defer { slot.release() }
                return try await verdict(of: one, with: runs)
            }
        }

        private func verdict(of one: Case, with runs: QuietRuns) async throws -> Verdict {
            var surveys = SurveyRecord(
                before: survey(), plainRuns: try await runs.plain(in: .beside) { _ in })
            let after = survey(without: [one.lacks], isRestarted: one.restarts)
            surveys.readings = [.init(after, length: one.seconds, wait: .init(from: 0, to: 1))]
            surveys.plainRequests = one.requests ? ["R.md:3"] : []
            var record = CaseRecord(
                Verdict(drill: "Drill", case: one.lacks, started: Timestamp(.distantPast)))
            (record.rules, record.survey) = (RecoveryRules(), surveys)
            (record.backedUp, record.confirmed, record.healthy) = (one.backup.map { _ in 1 }, 2, 3)
            (record.section.isFollowed, record.section.hasSucceededStep) = (true, true)
            record.ledger.readings = [try .init(.recovered, at: 4, of: Data())]
            try await runs.explain(&record, in: .beside) { _ in }
            var verdict = Ruling.verdict(on: record)
            // Each new quiet run has an id of its own.
            let plans = verdict.survey?.quietRuns?.map { String($0.drop { $0 != ":" }) }
            verdict.survey?.quietRuns = Set(plans ?? []).sorted()
            return verdict
        }
    }

    @Test(.timeLimit(.minutes(1))) func `a case begins while the first quiet run still lasts`() async throws {
        let host = try Host()
        let (begun, begin) = AsyncStream.makeStream(of: Void.self)
        var lab = ImaginedLab { _ in Churn() }
        lab.onRun = { for await _ in begun {} }
        let runs = QuietRuns(lab: lab, cache: host.cache, shared: .init(), mayReboot: true)
        let plain = try await runs.besidePlainRuns(say: sayNothing) {
            #expect(await runs.cachedPlainRuns() == nil)
            begin.finish()
            return try await runs.plain(in: .beside) { _ in }
        }
        #expect(plain.map(\.plan.restarts) == [false, true])
    }

    /// Knuth's generator for MMIX.
    private struct Seeded: RandomNumberGenerator {
        var state: UInt64

        mutating func next() -> UInt64 {
            state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
            return state
        }
    }

    @Test(arguments: 1...3 as ClosedRange<UInt64>)
    func `neither the order of cases, the cache nor the size of the host changes a verdict`(seed: UInt64)
        async throws
    {
        var alone: [Int: Verdict] = [:]
        for (number, one) in Self.cases.enumerated() {
            alone[number] = try await Host().verdicts(of: [number])[number]
            #expect(alone[number]?.result == one.result, "\(one)")
        }
        var random = Seeded(state: seed)
        let host = try Host()
        for _ in 1...4 {
            let (order, size) = (
                Self.cases.indices.shuffled(using: &random), Int.random(in: 1...4, using: &random)
            )
            for (number, verdict) in try await host.verdicts(of: order, sandboxes: size) {
                #expect(verdict == alone[number], "\(Self.cases[number]) in \(order), \(size) at once")
            }
            for entry in try host.cache.list().sorted(by: { $0.name < $1.name })
            where Bool.random(using: &random) {
                _ = try await host.cache.remove(entry)
            }
        }
    }

    @Test func `the plainest run is tried first, is shared, and is named`() async throws {
        let host = try Host()
        _ = try await host.verdicts(of: [0, 1, 4], sandboxes: 3)
        #expect(host.made.withLock(\.self) == 1)
        _ = try await host.verdicts(of: [2])
        let names = try await host.verdicts(of: [2])[2]?.survey?.quietRuns
        #expect(
            names == [": a few seconds", ": a few seconds, with the backup"]
                && host.made.withLock(\.self) == 2)
    }

    @Test func `no case fails for what nothing has touched without one fresh run`() async throws {
        let host = try Host()
        #expect(try await host.verdicts(of: [9])[9]?.result == .failed && host.made.withLock(\.self) == 3)
        for _ in 1...2 {
            #expect(try await host.verdicts(of: [9], expired: ["token"])[9]?.result == .passed)
            #expect(host.made.withLock(\.self) == 4)
        }
    }
}

/// A lab without machines, of which a function says what changes by itself.
struct ImaginedLab: QuietRunSource {
    var backup: String?
    var queue: Admission?
    var onRun: @Sendable () async throws -> Void = {}
    let churn: @Sendable (QuietRun.Plan) throws -> Churn

    func key(of plan: QuietRun.Plan) -> CacheKey {
        var key = CacheKey()
        key.add(plan.words, string: plan.takesBackup ? backup ?? "" : "")
        return key
    }

    func run(_ plan: QuietRun.Plan, in place: QuietRuns.Place, goesOn: (QuietRun) async throws -> Bool)
        async throws
    {
        var slot: Slot?
        defer { slot?.release() }
        if case .ahead(let then) = place {
            slot = try await queue?.acquire(memoryMB: 1)
            await then()
        }
        try await onRun()
        for stage in plan.stages where try await !goesOn(QuietRun(stage, churn: churn(stage))) { return }
    }
}

private func sayNothing(_: String) {}
