import Boundary
package import Machines

/// A sandbox that is restored before a case asks for it, and that gives way to any other which waits for room.
package actor SpareLab {
    private var restoring: Task<Sandbox?, Never>?
    private var givingWay: Task<Void, Never>?

    package init() {}

    /// Whether one is ready, or is being restored.
    package var isThere: Bool { restoring != nil }

    /// Begins to restore one if the host has room, and returns at once.
    package func prepare(_ checkpoint: Checkpoint, by builder: CheckpointBuilder) async {
        guard (try? await builder.obstacle() == nil) == true, restoring == nil else { return }
        restoring = Task {
            try? await builder.restore(checkpoint, purpose: "ready for the next saved section")
        }
        givingWay = Task {
            while (try? await Task.sleep(for: .seconds(1))) != nil {
                if (try? await builder.waiting()) != 0, !Task.isCancelled { await discard() }
            }
        }
    }

    /// Ends it, or its restore.
    package func discard() async {
        let restoring = handOver()
        restoring?.cancel()
        await restoring?.value?.close()
    }

    /// The sandbox, which the caller then owns; nil if there is none, or it has stopped.
    func take() async -> Sandbox? {
        guard let restoring = handOver() else { return nil }
        let sandbox = await withTaskCancellationHandler {
            await restoring.value
        } onCancel: {
            restoring.cancel()
        }
        guard sandbox?.namespace.isOpen == false else { return sandbox }
        await sandbox?.close()
        return nil
    }

    private func handOver() -> Task<Sandbox?, Never>? {
        givingWay.take()?.cancel()
        return restoring.take()
    }
}
