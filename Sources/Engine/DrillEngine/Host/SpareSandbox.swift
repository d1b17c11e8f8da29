import Boundary
package import DrillLab
package import Machines
import Provisioning

/// Starts a spare sandbox from the checkpoint in advance, so that the next case does not have to wait for one.
///
/// The spare sandbox is deleted as soon as another sandbox waits for room on this host.
package actor SpareSandbox {
    /// A spare sandbox that a case has taken over.
    struct Taken {
        let sandbox: Sandbox
        let reading: EarlyReading?
        /// The time since the restore of the sandbox began.
        let age: Duration
    }

    /// The age at which a spare sandbox is replaced by a new one.
    ///
    /// Scheduled jobs run in the sandbox while it waits. So over time it differs from a lab that has just started.
    private static let lifetime = Duration.seconds(900)

    private var renewalTask: Task<Void, Never>?
    /// Its result is the spare sandbox, or nil after an error.
    private var restoringTask: Task<Sandbox?, Never>?
    private var monitoringTask: Task<Void, Never>?
    private var surveyingTask: Task<Void, Never>?
    private var began = ContinuousClock.now
    private var latestSurvey: EarlyReading?
    /// Whether the spare sandbox has started and its first survey has ended.
    ///
    /// From then on, the sandbox puts little load on the host.
    package private(set) var isReady = false

    package init() {}

    package var isThere: Bool { restoringTask != nil }

    /// Starts to restore a spare sandbox in the background, if the host has room and there is no spare yet.
    package func prepare(_ checkpoint: Checkpoint, of profile: Profile, by builder: CheckpointBuilder)
        async
    {
        guard await hostHasRoom(asking: builder), !isThere else { return }
        began = .now
        restoringTask = Task {
            try? await builder.restore(checkpoint, purpose: "ready for the next saved section")
        }
        surveyingTask = Task { await keepSurveying(profile) }
        monitoringTask = Task { await monitor(checkpoint, of: profile, by: builder) }
    }

    private func hostHasRoom(asking builder: CheckpointBuilder) async -> Bool {
        do {
            let reasonToWait = try await builder.obstacle()
            return reasonToWait == nil
        } catch {
            return false
        }
    }

    /// To be safe, this is true if the answer cannot be found out.
    private func isRoomNeeded(asking builder: CheckpointBuilder) async -> Bool {
        guard let waitingSandboxes = try? await builder.waiting() else { return true }
        return waitingSandboxes != 0
    }

    /// This task is cancelled when the spare is taken or deleted, and it must then change nothing more.
    private func monitor(_ checkpoint: Checkpoint, of profile: Profile, by builder: CheckpointBuilder)
        async
    {
        while await sleepUnlessCancelled(for: .seconds(1)) {
            if await isRoomNeeded(asking: builder), !Task.isCancelled { await discard() }
            if Task.isCancelled { return }
            let isTooOld = ContinuousClock.now > began + Self.lifetime
            if isTooOld {
                // `renew` cancels this monitoring task, so it needs a task of its own.
                renewalTask = Task { await renew(checkpoint, of: profile, by: builder) }
                return
            }
        }
    }

    private func renew(_ checkpoint: Checkpoint, of profile: Profile, by builder: CheckpointBuilder) async {
        let oldSandbox = await detachSpare()?.value
        await oldSandbox?.close()
        if !Task.isCancelled { await prepare(checkpoint, of: profile, by: builder) }
    }

    private func sleepUnlessCancelled(for duration: Duration) async -> Bool {
        (try? await Task.sleep(for: duration)) != nil
    }

    /// Keeps the survey recent, so that a case is not blamed for what the lab has changed by itself since then.
    private func keepSurveying(_ profile: Profile) async {
        guard let sandbox = await restoringTask?.value else { return }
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
        if let renewal = renewalTask.take() {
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
        let surveyTask = surveyingTask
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
        monitoringTask.take()?.cancel()
        surveyingTask.take()?.cancel()
        latestSurvey = nil
        isReady = false
        return restoringTask.take()
    }
}
