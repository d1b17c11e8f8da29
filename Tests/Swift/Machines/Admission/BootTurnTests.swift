import Boundary
import TestSupport
import Testing

@testable import Machines

@Suite struct BootTurnTests {
    @Test func asManyBootAtOnceAsThereArePairsOfCores() async throws {
        let scratch = try Scratch()
        let runs = try RunFolders.open(environment: ["DRILL_RUNS": scratch.path])
        let first = try await BootTurn.take(in: runs, cores: 4)
        let second = try await BootTurn.take(in: runs, cores: 4)
        await #expect(throws: WaitError.self) {
            try await eventually("a third boots", within: .milliseconds(300)) {
                try await BootTurn.take(in: runs, cores: 4).release()
            }
        }
        first.release()
        try await BootTurn.take(in: runs, cores: 4).release()
        second.release()
    }

    @Test(arguments: [(3, true), (4, false)])
    func fourSandboxesOfHalfACoreFitOnTwo(_ running: Int, _ fits: Bool) {
        let demand = Demand(memoryMB: 100, cores: 0.5)
        let obstacle = AdmissionRule().obstacle(
            to: demand, beside: Array(repeating: demand, count: running),
            on: HostCapacity(memoryMB: 8000, availableMB: 8000, cores: 2))
        #expect((obstacle == nil) == fits)
    }
}
