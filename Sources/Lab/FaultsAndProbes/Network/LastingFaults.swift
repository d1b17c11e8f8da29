import Boundary
import Machines
package import Provisioning

/// The faults of one case that no command can undo, such as a bad cable.
///
/// Each is put back every second, so that neither a flushed table nor a reboot cures it.
package actor LastingFaults {
    private struct Kept {
        let fault: any NetworkFault
        /// Takes the fault away when it is cancelled, or when the fault's time is over.
        let keeper: Task<Void, Never>

        var words: String { "\(fault.summary) on \(fault.target)" }
    }

    private var kept: [Kept] = []

    package init() {}

    /// Keeps an action that has just been performed in place, if it has `ends`.
    package func keep(_ action: any Action, in testbed: Testbed) {
        guard let fault = action as? any NetworkFault, let ending = fault.ending else { return }
        let end: ContinuousClock.Instant? = if case .after(let time) = ending { .now + time } else { nil }
        let keeper = Task {
            // Each command runs in its own task, which is never cancelled: a cancelled one might take effect after the next.
            while testbed.sandbox.namespace.isOpen {
                let next = ContinuousClock.now + .seconds(testbed.slowdown)
                try? await Task.sleep(until: min(next, end ?? next))
                guard !Task.isCancelled, end.map({ .now < $0 }) ?? true else { break }
                // Ignore a failure: the machine may be off just now.
                _ = await Task { try await fault.perform(in: testbed) }.result
            }
            // If this fails on a machine that runs, the fault's `confirm` says that it is still there.
            _ = await Task { try await fault.undo(in: testbed) }.result
        }
        kept.append(Kept(fault: fault, keeper: keeper))
    }

    /// Ends the faults with `ends: manual`, and returns their descriptions.
    package func repair() async -> [String] {
        let manual = kept.filter { $0.fault.ending == .manual }
        for one in manual {
            one.keeper.cancel()
            await one.keeper.value
        }
        kept.removeAll { $0.fault.ending == .manual }
        return manual.map(\.words)
    }

    /// Waits for the faults that end by themselves, and gives a person the time `person` to end the others.
    ///
    /// - Returns: Whether it had to wait.
    /// - Throws: `DrillEnding` if a fault is left.
    package func awaitEnd(person: Duration?) async throws -> Bool {
        let began = ContinuousClock.now
        for one in kept where one.fault.ending != .manual {
            await withTaskCancellationHandler {
                await one.keeper.value
            } onCancel: {
                one.keeper.cancel()
            }
        }
        while let left = kept.first(where: { $0.fault.ending == .manual }) {
            guard let person, .now < began + person else {
                throw FaultRemains("\(left.words) ends only after a manual step with `does: bring-back`")
            }
            try await Task.sleep(for: .milliseconds(300))
        }
        return began.duration(to: .now) > .milliseconds(250)
    }
}
