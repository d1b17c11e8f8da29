import Boundary
package import Machines

/// Starts a spare sandbox from the checkpoint in advance, so that the next case does not have to wait for one.
///
/// The spare sandbox is deleted as soon as another sandbox waits for room on this host.
package actor SpareSandbox {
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
    private var surveying: Task<Void, Never>?
    private var began = ContinuousClock.now
    private var latestSurvey: EarlyReading?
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
        guard await hostHasRoom(asking: builder), !isThere else { return }
        began = .now
        restoring = Task {
            try? await builder.restore(checkpoint, purpose: "ready for the next saved section")
        }
        surveying = Task { await keepSurveying(profile) }
        monitoring = Task { await monitor(checkpoint, of: profile, by: builder) }
    }

    /// Whether a new sandbox could start on this host without waiting; false if that cannot be found out.
    private func hostHasRoom(asking builder: CheckpointBuilder) async -> Bool {
        do {
            let reasonToWait = try await builder.obstacle()
            return reasonToWait == nil
        } catch {
            return false
        }
    }

    /// Whether another sandbox waits for room on this host; to be safe, true if that cannot be found out.
    private func isRoomNeeded(asking builder: CheckpointBuilder) async -> Bool {
        guard let waitingSandboxes = try? await builder.waiting() else { return true }
        return waitingSandboxes != 0
    }

    /// Checks the spare every second: deletes it if another sandbox needs the room, and replaces it if it is too old.
    ///
    /// This task is cancelled when the spare is taken or deleted, and it must then change nothing more.
    private func monitor(_ checkpoint: Checkpoint, of profile: any Profile, by builder: CheckpointBuilder)
        async
    {
        while await sleepUnlessCancelled(for: .seconds(1)) {
            if await isRoomNeeded(asking: builder), !Task.isCancelled { await discard() }
            if Task.isCancelled { return }
            let isTooOld = ContinuousClock.now > began + Self.lifetime
            if isTooOld {
                // `renew` cancels this monitoring task, so it needs a task of its own.
                renewing = Task { await renew(checkpoint, of: profile, by: builder) }
                return
            }
        }
    }

    /// Deletes the spare sandbox, and then starts a new one unless this task was cancelled.
    private func renew(_ checkpoint: Checkpoint, of profile: any Profile, by builder: CheckpointBuilder) async
    {
        let oldSandbox = await detachSpare()?.value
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
                latestSurvey = newSurvey
                isReady = true
            }
        } while await sleepUnlessCancelled(for: .seconds(30) * sandbox.provider.slowdown)
    }

    /// Deletes the spare sandbox, even if it is still starting.
    package func discard() async {
        // A renewal in progress could start a new spare, so it must end first.
        if let renewal = renewing.take() {
            renewal.cancel()
            await renewal.value
        }
        guard let restoreTask = detachSpare() else { return }
        restoreTask.cancel()
        let sandbox = await restoreTask.value
        await sandbox?.close()
    }

    /// Gives the spare sandbox to the caller, who must close it; returns nil if there is none or it has stopped.
    func take() async -> Taken? {
        // `detachSpare()` clears these two properties, so they are copied first.
        let survey = latestSurvey
        let surveyTask = surveying
        guard let restoreTask = detachSpare() else { return nil }
        let sandbox = await waitForSandbox(from: restoreTask)
        // A survey in progress must have stopped before the caller uses the sandbox.
        await surveyTask?.value

        guard let sandbox else { return nil }
        let isStillRunning = sandbox.namespace.isOpen
        guard isStillRunning else {
            await sandbox.close()
            return nil
        }
        return Taken(sandbox: sandbox, reading: survey, age: began.duration(to: .now))
    }

    /// Waits for the task that restores the sandbox, and cancels that task if the caller is cancelled.
    private func waitForSandbox(from restoreTask: Task<Sandbox?, Never>) async -> Sandbox? {
        await withTaskCancellationHandler {
            await restoreTask.value
        } onCancel: {
            restoreTask.cancel()
        }
    }

    /// Stops monitoring and surveying the spare sandbox, and leaves it to the caller.
    ///
    /// - Returns: The task that restores the sandbox, which may still be running; nil if there is no spare.
    private func detachSpare() -> Task<Sandbox?, Never>? {
        monitoring.take()?.cancel()
        surveying.take()?.cancel()
        latestSurvey = nil
        isReady = false
        return restoring.take()
    }
}
