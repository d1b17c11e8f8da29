import Boundary
package import Machines

/// Starts a spare sandbox from the checkpoint in advance, so that the next case does not have to wait for one.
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

    /// The age at which a spare sandbox is replaced by a new one.
    ///
    /// Scheduled jobs run in the sandbox while it waits. So over time it differs from a lab that has just started.
    private static let lifetime = Duration.seconds(900)

    /// The task that replaces a spare that is too old.
    private var renewing: Task<Void, Never>?
    /// The task that starts the spare sandbox from the checkpoint; its result is that sandbox, or nil after an error.
    private var restoring: Task<Sandbox?, Never>?
    /// The task that checks whether the spare must be deleted or replaced.
    private var monitoring: Task<Void, Never>?
    /// The task that surveys the spare again and again.
    private var reading: Task<Void, Never>?
    private var began = ContinuousClock.now
    private var latest: EarlyReading?
    /// Whether the spare sandbox has started and its first survey has ended.
    ///
    /// From then on, the sandbox puts little load on the host.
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
        reading = Task { await keepSurveying(profile) }
        monitoring = Task { await monitor(checkpoint, of: profile, by: builder) }
    }

    /// Checks the spare every second: deletes it if another sandbox needs the room, and replaces it if it is too old.
    private func monitor(_ checkpoint: Checkpoint, of profile: any Profile, by builder: CheckpointBuilder)
        async
    {
        while await sleepUnlessCancelled(for: .seconds(1)) {
            // If the number of waiting sandboxes cannot be read, it is nil. To be safe, the spare is then deleted too.
            let waitingSandboxes = try? await builder.waiting()
            if waitingSandboxes != 0, !Task.isCancelled { await discard() }
            let isTooOld = ContinuousClock.now > began + Self.lifetime
            if isTooOld, !Task.isCancelled {
                // `renew` calls `handOver()`, which cancels this monitoring task. So `renew` needs a task of its own.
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

    /// Surveys the spare sandbox again and again, so that the latest survey is always recent.
    ///
    /// A case compares the lab with that survey. If the survey were old, the case would be blamed for the changes that
    /// the lab has made by itself since then.
    private func keepSurveying(_ profile: any Profile) async {
        guard let sandbox = await restoring?.value else { return }
        repeat {
            let newSurvey = try? await EarlyReading(of: sandbox, profile: profile)
            // After a cancellation, the sandbox is no longer the spare, so its survey must not be kept.
            if !Task.isCancelled {
                latest = newSurvey
                isReady = true
            }
        } while await sleepUnlessCancelled(for: .seconds(30) * sandbox.provider.slowdown)
    }

    /// Deletes the spare sandbox, even if it is still starting.
    package func discard() async {
        renewing?.cancel()
        await renewing.take()?.value
        let restoring = handOver()
        restoring?.cancel()
        await restoring?.value?.close()
    }

    /// Gives the spare sandbox to the caller, who must close it; returns nil if there is none or it has stopped.
    func take() async -> Taken? {
        // `handOver()` clears `latest` and `reading`, so they are copied first.
        let latestSurvey = latest
        let surveyTask = reading
        guard let restoring = handOver() else { return nil }
        let sandbox = await withTaskCancellationHandler {
            await restoring.value
        } onCancel: {
            restoring.cancel()
        }
        // The survey task is cancelled, but must have ended before the caller uses the sandbox.
        await surveyTask?.value
        if let sandbox, sandbox.namespace.isOpen {
            return Taken(sandbox: sandbox, reading: latestSurvey, age: began.duration(to: .now))
        }
        await sandbox?.close()
        return nil
    }

    /// Stops monitoring and surveying the spare sandbox, forgets it, and returns the task whose result is that sandbox.
    private func handOver() -> Task<Sandbox?, Never>? {
        monitoring.take()?.cancel()
        reading.take()?.cancel()
        latest = nil
        isReady = false
        return restoring.take()
    }
}
