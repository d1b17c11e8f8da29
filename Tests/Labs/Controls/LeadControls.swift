import DrillTesting
import Machines
import Testing

@testable import DrillKit
@testable import ProfileLab

/// Each node becomes Vault's leader at the first try when it is told to, as half of the drills require.
///
/// This depends on how raft chooses the node that it hands over to, which another release of the server may change.
@Suite(.onRequest, .lab())
struct LeadControls {
    @Test func whoeverIsMeantLeadsAfterOneStep() async throws {
        try await LabBench.ofThisTest().visit("lead control") { sandbox in
            let vault = try Vault(in: sandbox)
            // The last node of the configuration is tried twice, since raft hardly ever chooses it by itself.
            for name in ["pi3", "pi2", "pi3", "pi1"] {
                let steps = try await vault.makeLeader(name, within: .seconds(120))
                #expect(steps == 1, "\(name)")
            }
        }
    }
}
