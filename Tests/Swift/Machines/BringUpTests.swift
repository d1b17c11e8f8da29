import Boundary
import TestSupport
import Testing

@testable import Machines

@Suite struct BringUpTests {
    @Test func aLongStepSaysWhatItWaitsFor() async throws {
        let (scratch, said) = (try Scratch(), Said())
        let progress = BringUp(
            timings: Timings(folder: scratch.path), every: .milliseconds(10), log: said.add, say: said.add)
        try await progress.step("heal") {
            BringUp.noteObstacle("pods: vault-0 is not ready\nits events")
            try await eventually("a report has the reason", within: .seconds(60)) {
                said.all.first { $0.hasSuffix(" so far; pods: vault-0 is not ready") }
            }
        }
        #expect(said.all.first == "heal …")
    }
}
