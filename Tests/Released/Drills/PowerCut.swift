import DrillKit
import DrillTesting
import Testing

/// The power was cut: all three machines go down while clients write.
///
/// - Breaks: every machine loses power together with its disk's volatile cache, so that unflushed writes are gone; a
///   mark on each disk proves it. The machines go down all at once; one by one; with some unflushed writes kept, as
///   real disks do; again in the middle of the recovery; or with clocks that are months behind at the next boot.
/// - The runbook: has the machines switched on, sets their clocks, and brings back storage, database, Vault and app, in
///   this order.
/// - Fails: when any of these does not come back, an acknowledged write is gone, or a step fails.
@Suite(.lab())
struct PowerCut {
    @Test("The power was cut", arguments: Experiment.powerCut.asked)
    func thePowerWasCut(_ one: ExperimentCase) async throws {
        try await drill("PowerCut", case: one.name) { drill in
            try await drill.steadyState(of: one)
            try await drill.inject(one.fault)
            try await drill.confirm()
            try await drill.followSection(of: one)
            try await drill.settle()
            try await drill.checkLedger()
        }
    }
}
