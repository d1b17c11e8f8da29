import Boundary
import Synchronization
import Testing

@testable import Watch

/// What is applied and said when saves follow each other, against a lab that only records.
@Suite(.timeLimit(.minutes(2))) struct SaveQueueTests {
    private final class Lab: ChangeTarget {
        struct State {
            var applied: [Set<String>] = []
            /// Steps do not end while this is set.
            var isBusy = false
            var refused: Set<String> = []
            var broken: Set<String> = []
        }

        let state = Mutex(State())
        let settle = Duration.seconds(3600)

        func names(for files: Set<String>) -> [String] { hasProbes(for: files) ? ["push"] : [] }
        func hasProbes(for files: Set<String>) -> Bool { files != ["README.md"] }
        func logs(for files: Set<String>) async -> String? { (1...20).map { "line \($0)\n" }.joined() }

        func apply(_ files: Set<String>) async throws {
            state.withLock { $0.applied.append(files) }
            try await wait { !$0.isBusy }
            guard state.withLock({ $0.refused.isDisjoint(with: files) }) else { throw DrillError("refused") }
        }

        func becomesHealthy(after files: Set<String>, within timeout: Duration) async throws {
            if timeout > .zero { try await wait { $0.broken.isDisjoint(with: files) } }
            guard state.withLock({ $0.broken.isDisjoint(with: files) }) else { throw DrillError("erp: 502") }
        }

        func wait(until holds: @escaping @Sendable (State) -> Bool) async throws {
            try await eventually("the lab has got there", within: .seconds(100), every: .milliseconds(5)) {
                self.state.withLock { holds($0) } ? true : nil
            }
        }
    }

    private let lab = Lab()
    private let queue: SaveQueue
    private let events: AsyncStream<WatchEvent>

    init() {
        let (events, sink) = AsyncStream<WatchEvent>.makeStream()
        self.events = events
        queue = SaveQueue(grace: .zero) { sink.yield($0) }
    }

    private func save(_ file: String) async { await queue.take(.init(files: [file], time: .now), to: lab) }

    /// The next event's text, with `T` for each time.
    private func next() async throws -> String {
        let (line, details) = try #require(await events.first { _ in true }).text
        return ([line].compactMap(\.self) + details).joined(separator: "\n").replacing(
            /[0-9.]+ m?s\b/, with: "T")
    }

    @Test func aGoodSaveIsHealthyAndAnUnusedFileIsNot() async throws {
        await save("chart")
        #expect(try await next() == "chart: healthy in T (push: T)")
        await save("README.md")
        #expect(try await next() == "README.md: nothing to apply")
    }

    @Test func aBrokenOneIsToldWithItsLastLinesAndSoIsItsRecovery() async throws {
        lab.state.withLock { $0.broken = ["chart"] }
        await save("chart")
        #expect(try await next() == "chart: UNHEALTHY after T: erp: 502")
        #expect(try await next() == (9...20).map { "    line \($0)" }.joined(separator: "\n"))
        lab.state.withLock { $0.broken = [] }
        #expect(try await next() == "chart: healthy again after T")
    }

    @Test func aGoodSaveDoesNotHideAnEarlierBrokenOne() async throws {
        lab.state.withLock { $0.broken = ["chart"] }
        await save("chart")
        _ = try await (next(), next())
        await save("policy")
        #expect(try await next() == "chart, policy: UNHEALTHY after T: erp: 502")
        #expect(lab.state.withLock(\.applied) == [["chart"], ["policy"]])
        await queue.stop()
    }

    @Test func stepsThatFailedAreTriedAgainWithTheNextSave() async throws {
        lab.state.withLock { $0.refused = ["policy"] }
        await save("policy")
        #expect(try await next() == "policy: NOT APPLIED after T (push): refused")
        _ = try await next()
        lab.state.withLock { $0.refused = [] }
        await save("chart")
        #expect(try await next() == "chart, policy: healthy in T (push: T)")
        #expect(lab.state.withLock(\.applied) == [["policy"], ["chart", "policy"]])
    }

    @Test func savesDuringAnApplyWaitForItAndAreJudgedOnce() async throws {
        lab.state.withLock { $0.isBusy = true }
        await save("a")
        try await lab.wait { !$0.applied.isEmpty }
        await save("b")
        await save("c")
        #expect(lab.state.withLock(\.applied) == [["a"]])
        lab.state.withLock { $0.isBusy = false }
        #expect(try await next() == "a, b, c: healthy in T (push: T)")
        #expect(lab.state.withLock(\.applied) == [["a"], ["b", "c"]])
    }

    @Test func stoppingCutsOffTheStepsAndForgetsTheirFiles() async throws {
        lab.state.withLock { $0.isBusy = true }
        await save("a")
        try await lab.wait { !$0.applied.isEmpty }
        await queue.stop()
        lab.state.withLock { $0.isBusy = false }
        await save("b")
        #expect(try await next() == "b: healthy in T (push: T)")
    }
}
