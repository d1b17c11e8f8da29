import Boundary
package import Machines

/// Restores a sandbox in advance, so that the next case can start at once.
///
/// The spare sandbox is deleted as soon as another sandbox waits for room on this host.
package actor SpareLab {
    /// A spare sandbox that a case has taken over.
    struct Taken {
        let sandbox: Sandbox
        /// The latest survey of the sandbox; nil if there is none.
        let reading: EarlyReading?
        /// The time since the restore of the sandbox began.
        let age: Duration
    }

    /// The age at which a spare is replaced, because its scheduled jobs make it differ from a fresh lab over time.
    private static let lifetime = Duration.seconds(900)

    /// The task that replaces a spare that is too old.
    private var renewing: Task<Void, Never>?
    /// The task that restores the spare, and has the sandbox as its result.
    private var restoring: Task<Sandbox?, Never>?
    /// The task that checks whether the spare must be deleted or replaced.
    private var monitoring: Task<Void, Never>?
    /// The task that surveys the spare again and again.
    private var reading: Task<Void, Never>?
    private var began = ContinuousClock.now
    private var latest: EarlyReading?
    /// Whether the restore and the first survey have ended, so that the spare puts little load on the host.
    package private(set) var isReady = false

    package init() {}

    /// Whether a spare sandbox exists or is being restored.
    package var isThere: Bool { restoring != nil }

    /// Starts to restore a spare sandbox in the background, if the host has room and there is no spare yet.
    package func prepare(_ checkpoint: Checkpoint, of profile: any Profile, by builder: CheckpointBuilder)
        async
    {
        let hostHasRoom = (try? await builder.obstacle() == nil) == true
        guard hostHasRoom, restoring == nil else { return }
        began = .now
        restoring = Task {
            try? await builder.restore(checkpoint, purpose: "ready for the next saved section")
        }
        reading = Task { await keepReading(profile) }
        monitoring = Task { await monitor(checkpoint, of: profile, by: builder) }
    }

    /// Checks the spare every second: deletes it if another sandbox needs the room, and replaces it if it is too old.
    private func monitor(_ checkpoint: Checkpoint, of profile: any Profile, by builder: CheckpointBuilder)
        async
    {
        while await sleepUnlessCancelled(for: .seconds(1)) {
            // If the queue cannot be read, the count is nil, and the spare is deleted too.
            let waitingSandboxes = try? await builder.waiting()
            if waitingSandboxes != 0, !Task.isCancelled { await discard() }
            let isTooOld = ContinuousClock.now > began + Self.lifetime
            if isTooOld, !Task.isCancelled {
                // The replacement needs its own task, because `handOver()` cancels the current one.
                renewing = Task { await renew(checkpoint, of: profile, by: builder) }
                return
            }
        }
    }

    private func renew(_ checkpoint: Checkpoint, of profile: any Profile, by builder: CheckpointBuilder) async
    {
        let oldSandbox = await handOver()?.value
        await oldSandbox?.close()
        if !Task.isCancelled { await prepare(checkpoint, of: profile, by: builder) }
    }

    /// Sleeps, and returns false if the task was cancelled.
    private func sleepUnlessCancelled(for duration: Duration) async -> Bool {
        (try? await Task.sleep(for: duration)) != nil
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
        } while await sleepUnlessCancelled(for: .seconds(30) * sandbox.provider.slowdown)
    }

    /// Closes the spare sandbox, or cancels its restore.
    package func discard() async {
        renewing?.cancel()
        await renewing.take()?.value
        let restoring = handOver()
        restoring?.cancel()
        await restoring?.value?.close()
    }

    /// Gives the spare sandbox to the caller, who must close it; returns nil if there is none or it has stopped.
    func take() async -> Taken? {
        // `handOver()` clears these two properties, so they are copied first.
        let latestSurvey = latest
        let reading = reading
        guard let restoring = handOver() else { return nil }
        let sandbox = await withTaskCancellationHandler {
            await restoring.value
        } onCancel: {
            restoring.cancel()
        }
        await reading?.value
        if let sandbox, sandbox.namespace.isOpen {
            return Taken(sandbox: sandbox, reading: latestSurvey, age: began.duration(to: .now))
        }
        await sandbox?.close()
        return nil
    }

    /// Stops monitoring and surveying the spare, and returns the task that has its sandbox.
    private func handOver() -> Task<Sandbox?, Never>? {
        monitoring.take()?.cancel()
        reading.take()?.cancel()
        latest = nil
        isReady = false
        return restoring.take()
    }
}
