import DrillKit
import DrillTesting
import Testing

/// A machine is down: one of three is gone, and the other two go on without it.
///
/// - Breaks: a machine loses power while clients write, and with it all that its disk had not flushed; each machine
///   once as Vault's leader and once not. In further cases a machine is declared dead before it comes back, comes back
///   with a clock far behind, is cut off from the network, or hangs.
/// - The runbook: finds out which machine it is, moves the app if necessary, has the machine brought back, and makes
///   its services whole again.
/// - Fails: when a store that two machines can keep up takes no writes before somebody goes to the machines, the
///   machine stays out of the cluster, a node of Vault stays sealed, the app runs in two places, an acknowledged write
///   is gone, or a step fails.
@Suite(.lab())
struct NodeKill {
    @Test("A machine is down", arguments: Experiment.nodeKill.asked)
    func aMachineIsDown(_ one: ExperimentCase) async throws {
        try await drill("NodeKill", case: one.name) { drill in
            try await drill.steadyState(of: one)
            try await drill.inject(one.fault)
            try await drill.confirm()
            try await drill.followSection(of: one)
            try await drill.settle()
            try await drill.checkLedger()
        }
    }
}
