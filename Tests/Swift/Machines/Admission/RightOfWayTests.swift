import Foundation
import TestSupport
import Testing

@testable import Machines

struct RightOfWayTests {
    private let scratch: Scratch
    private let runs: RunFolders

    init() throws {
        scratch = try Scratch()
        runs = try RunFolders.open(environment: ["DRILL_RUNS": scratch("runs")])
    }

    private func host(idleCores: Double, shortRecovery: Duration = .seconds(600)) -> RightOfWay {
        RightOfWay(runs: runs, shortRecovery: shortRecovery) {
            try await Task.sleep(for: .milliseconds(10))
            return idleCores
        }
    }

    /// Whether `work` is still waiting after half a second; it must end after `release`.
    private func waits(_ work: @escaping @Sendable () async throws -> FileLock?, until release: () -> Void)
        async throws -> Bool
    {
        let ended = Latest<Bool>()
        let task = Task {
            _ = try await work()
            _ = ended.replace(with: true)
        }
        try await Task.sleep(for: .milliseconds(500))
        let isWaiting = ended.replace(with: true)
        release()
        try await task.value
        return isWaiting
    }

    @Test func `work waits for the recovery of another lab, and a recovery for work`() async throws {
        let host = host(idleCores: 1)
        let recovery = try await host.beginRecovery(of: "s-0001")
        #expect(
            try await waits({ try await host.beginWork(in: "s-0002") }, until: { recovery?.remove() }))
        let work = try await host.beginWork(in: nil)
        #expect(try await waits({ try await host.beginRecovery(of: "s-0001") }, until: { work?.release() }))
    }

    @Test(.timeLimit(.minutes(1)))
    func `work goes on in the lab itself, on idle cores, beside a long wait, and after a crash`() async throws
    {
        let recovery = try await host(idleCores: 0).beginRecovery(of: "s-0001")
        #expect(try await host(idleCores: 0).beginWork(in: "s-0001") != nil)
        #expect(try await host(idleCores: 2).beginWork(in: nil) != nil)
        #expect(try await host(idleCores: 1, shortRecovery: .zero).beginWork(in: nil) != nil)
        recovery?.release()
        #expect(try await host(idleCores: 0).beginWork(in: nil) != nil)
    }

    @Test func `the load is the share of the ticks that were not idle`() {
        let before = ProcessorTimes("cpu  10 0 10 100 5 0 0 0 7 0\ncpu0 1\ncpu1 1\nintr 3\n")
        let after = ProcessorTimes("cpu  60 0 35 120 10 0 0 0 99 0\ncpu0 1\ncpu1 1\nintr 3\n")
        #expect(after.busyCores(since: before) == 1.5 && after.cores == 2)
    }
}
