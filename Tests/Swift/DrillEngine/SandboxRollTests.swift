import DrillEngine
import Foundation
import Testing

@testable import Machines

/// What a process can tell about a sandbox that another process owns.
@Suite struct SandboxRollTests {
    @Test func namesTheMachinesOfTheLease() throws {
        let root = NSTemporaryDirectory() + "roll-\(UInt32.random(in: .min ... .max))"
        defer { try? FileManager.default.removeItem(atPath: root) }
        let runs = try RunFolders.open(environment: ["DRILL_RUNS": root])
        let lease = try Lease.take(in: runs, purpose: "a test", profile: "cluster", machines: ["pi2", "pi1"])
        defer { lease.release() }
        let roll = SandboxRoll(runs: runs)
        #expect(roll.entries.map(\.id) == [lease.id])
        #expect(roll.entries.first?.machines == ["pi1", "pi2"])
    }
}
