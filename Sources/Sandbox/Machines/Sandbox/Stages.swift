import Synchronization

/// Measures how long each stage of a bring-up takes.
///
/// Each stage is timed where it runs. The times are kept only for a caller of ``collecting(_:)``.
package final class Stages: Sendable {
    /// The stages of a bring-up, in their order.
    package enum Stage: String, Sendable, CaseIterable {
        /// Waiting for a slot of the host and taking the sandbox's folder.
        case claim
        /// The namespace with its bridge and taps.
        case namespace
        /// Each machine's disk server.
        case disk
        /// From QEMU's start to its first answer.
        case qemu = "QEMU"
        /// Memory and devices' state, from the checkpoint.
        case memory
        /// Until the guest's agent answers, which shows that the guest itself runs again.
        case agent
        /// Setting the guests' clocks.
        case clocks
        /// Until every service is verified healthy.
        case health
        /// Handing over the keys that expire and so cannot be kept in a checkpoint, until the services use them.
        case leases
    }

    @TaskLocal private static var current: Stages?
    private let noted = Mutex<[Stage: Duration]>([:])

    private init() {}

    /// Runs a bring-up and gives, beside its result, how long each stage took.
    ///
    /// Machines go through a stage side by side, so its time is that of the slowest machine.
    package static func collecting<Value>(
        _ body: () async throws -> Value
    ) async rethrows -> (value: Value, stages: [Stage: Duration]) {
        let stages = Stages()
        let value = try await $current.withValue(stages) { try await body() }
        return (value, stages.noted.withLock { $0 })
    }

    /// Notes how long `body` took as this stage.
    package static func measure<Value>(_ stage: Stage, _ body: () async throws -> Value) async rethrows
        -> Value
    {
        let start = ContinuousClock.now
        let value = try await body()
        if let current {
            let taken = ContinuousClock.now - start
            current.noted.withLock { $0[stage] = max($0[stage] ?? .zero, taken) }
        }
        return value
    }
}
