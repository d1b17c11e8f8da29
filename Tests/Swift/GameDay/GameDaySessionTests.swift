import DrillEngine
import DrillLab
import DrillManifest
import Evidence
import Foundation
import Report
import Runbooks
import Synchronization
import Testing

@testable import GameDay

/// What a game day asks of the runner, which a closure stands in for; `Tests/Labs/test_box.py` has a real one.
final class GameDaySessionTests: Sendable {
    private let root = FileManager.default.temporaryDirectory.appending(path: "gameday-\(UUID().uuidString)")
    private let checkout = Checkout(
        path: URL(filePath: #filePath).appending(path: "../../../..").standardized.path)
    private let state = GameDayState(binding: GameDayBinding(parts: [:]))
    private let asked = Mutex<[String]>([])
    private var store: EvidenceStore { EvidenceStore(root: root) }

    deinit { try? FileManager.default.removeItem(at: root) }

    private func plan(_ drills: [String] = ["VaultSeal", "DiskFull"]) throws -> GameDayPlan {
        let rows = try RecoveryMap(contentsOf: checkout.recoveryMap).rows(profile: "cluster")
        return GameDayPlan(rows.filter { drills.contains($0.drill) })
    }

    /// Holds the game day; `result` is a case's verdict, or nil if it is cut off.
    private func hold(
        _ plan: GameDayPlan, isClean: Bool = true,
        result: @escaping @Sendable (String) throws -> Verdict.Result? = { _ in .passed }
    ) async throws -> (state: GameDayState, closing: GameDayClosing, asked: [String]) {
        asked.withLock { $0 = [] }
        let drill: GameDaySession.Drilling = { selection, settings in
            var record = RunRecord()
            (record.gameDay, record.profile) = (settings.gameDay, settings.profile)
            let run = try self.store.openRun(record)
            for one in try selection.choose(
                from: self.checkout.profile(named: settings.profile ?? "", as: Settings(variables: [:]))
            ).cases {
                self.asked.withLock { $0.append("\(settings.provider ?? ""): \(one.name)") }
                var verdict = Verdict(drill: one.drill, case: one.name)
                verdict.sandbox = .init(provider: "none", accelerator: "none", profile: "cluster")
                let evidence = try run.beginCase(verdict, redactor: .none)
                guard let result = try result(one.name) else { break }
                (verdict.result, verdict.reason) = (result, "for the test")
                try evidence.finish(verdict)
            }
            return isClean ? [] : ["VaultSeal / its pod deleted"]
        }
        let session = GameDaySession(
            plan, of: [try checkout.profile(named: "cluster")], on: Providers.all, in: store, say: { _ in },
            drill: drill)
        let ended = try await Task { try await session.hold(state) }.value
        return (
            ended, GameDayClosing(plan, try GameDayBoard(ended, in: store), data: []), asked.withLock(\.self)
        )
    }

    @Test func `a failure does not stop the rest, and is not tried again`() async throws {
        let first = try await hold(plan()) { $0 == "its pod deleted" ? .failed : .passed }
        #expect(first.asked.count == 5 && first.closing.lines.map { $0[2] } == ["failed", "passed"])
        #expect(try await hold(plan()).asked.isEmpty)
    }

    @Test func `a stopped one goes on with the case that was cut off`() async throws {
        await #expect(throws: CancellationError.self) {
            try await self.hold(self.plan()) { name in
                guard name == "its pod deleted" else { return .passed }
                withUnsafeCurrentTask { $0?.cancel() }
                return nil
            }
        }
        #expect(asked.withLock(\.count) == 4)
        let later = try await hold(plan())
        #expect(later.asked == ["containers: its pod deleted", "containers: its machine restarted"])
        #expect(later.closing.allPassed && later.state.problems == nil)
    }

    @Test func `the drills of a profile share one run`() async throws {
        #expect(try GameDayBoard(await hold(plan()).state, in: store).runs.count == 1)
    }

    @Test func `an error ends only the run of its provider`() async throws {
        let ended = try await hold(plan(["PowerCut"])) { name in
            guard name != "all at once" else { throw DrillError("no lab") }
            return .passed
        }
        #expect(ended.asked.count == 3 && !ended.closing.allPassed)
    }

    @Test func `an error after the verdicts is kept, under the released key`() async throws {
        let ended = try await hold(plan(["VaultSeal"]), isClean: false).state
        #expect(ended.problems?.count == 1)
        #expect(try EvidenceJSON.text(ended).contains(#""troubles""#))
    }

    @Test func `each case runs on the fastest provider that supports it`() async throws {
        let providers = try await hold(plan(["PowerCut"])).asked.map { $0.prefix { $0 != ":" } }
        #expect(Set(providers) == ["containers", "qemu"])
    }

    @Test func `with one provider, the other cases are listed as not run`() async throws {
        var plan = try plan(["PowerCut"])
        plan.use(only: try Providers.named("containers"), for: [try checkout.profile(named: "cluster")])
        let ended = try await hold(plan)
        #expect(ended.asked == ["containers: all at once", "containers: with a webhook deadlock"])
        #expect(ended.closing.allPassed && ended.closing.lines[0][3] == "2 of 4 passed, 2 not run")
    }

    @Test func `going on with one provider does not hide a failure on the other`() async throws {
        var plan = try plan(["PowerCut"])
        _ = try await hold(plan) { $0 == "clocks long past" ? .failed : .passed }
        plan.use(only: try Providers.named("containers"), for: [try checkout.profile(named: "cluster")])
        #expect(try await !hold(plan).closing.allPassed)
    }
}
