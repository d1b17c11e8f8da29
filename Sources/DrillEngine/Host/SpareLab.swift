import Boundary
package import Machines

/// A sandbox that is restored before a case needs it, and is discarded if another sandbox waits for room.
package actor SpareLab {
    /// An older one is replaced, since its jobs make it differ more and more from a fresh lab.
    private static let lifetime = Duration.seconds(900)

    private var renewing: Task<Void, Never>?
    private var restoring: Task<Sandbox?, Never>?
    private var givingWay: Task<Void, Never>?
    private var reading: Task<Void, Never>?
    private var began = ContinuousClock.now
    private var latest: EarlyReading?
    /// Whether its restore and its first reading are over, so that it takes little of the host.
    package private(set) var isReady = false

    package init() {}

    /// Whether one is ready, or is being restored.
    package var isThere: Bool { restoring != nil }

    /// Begins to restore one if the host has room, and returns at once.
    package func prepare(_ checkpoint: Checkpoint, of profile: any Profile, by builder: CheckpointBuilder)
        async
    {
        guard (try? await builder.obstacle() == nil) == true, restoring == nil else { return }
        began = .now
        restoring = Task {
            try? await builder.restore(checkpoint, purpose: "ready for the next saved section")
        }
        reading = Task { await keepReading(profile) }
        givingWay = Task {
            while (try? await Task.sleep(for: .seconds(1))) != nil {
                if (try? await builder.waiting()) != 0, !Task.isCancelled { await discard() }
                guard .now > began + Self.lifetime, !Task.isCancelled else { continue }
                // Handing it over cancels this task.
                renewing = Task {
                    await handOver()?.value?.close()
                    if !Task.isCancelled { await prepare(checkpoint, of: profile, by: builder) }
                }
                return
            }
        }
    }

    /// Repeats the survey, because with an old survey a case would be blamed for changes that the lab made by itself.
    private func keepReading(_ profile: any Profile) async {
        guard let sandbox = await restoring?.value else { return }
        repeat {
            let found = try? await EarlyReading(of: sandbox, profile: profile)
            if !Task.isCancelled {
                latest = found
                isReady = true
            }
        } while (try? await Task.sleep(for: .seconds(30) * sandbox.provider.slowdown)) != nil
    }

    /// Closes the spare sandbox, or cancels its restore.
    package func discard() async {
        renewing?.cancel()
        await renewing.take()?.value
        let restoring = handOver()
        restoring?.cancel()
        await restoring?.value?.close()
    }

    /// The sandbox, which the caller then owns; nil if there is none, or it has stopped.
    func take() async -> (sandbox: Sandbox, reading: EarlyReading?, age: Duration)? {
        let found = latest
        let reading = reading
        guard let restoring = handOver() else { return nil }
        let sandbox = await withTaskCancellationHandler {
            await restoring.value
        } onCancel: {
            restoring.cancel()
        }
        await reading?.value
        if let sandbox, sandbox.namespace.isOpen { return (sandbox, found, began.duration(to: .now)) }
        await sandbox?.close()
        return nil
    }

    private func handOver() -> Task<Sandbox?, Never>? {
        givingWay.take()?.cancel()
        reading.take()?.cancel()
        latest = nil
        isReady = false
        return restoring.take()
    }
}
