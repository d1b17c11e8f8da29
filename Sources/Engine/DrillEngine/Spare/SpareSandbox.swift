import Boundary
package import DrillLab
import Foundation
package import Machines
import Provisioning

/// Starts a spare sandbox from the checkpoint in advance, so that the next case does not have to wait for one.
///
/// It is deleted as soon as another sandbox waits for room on this host, or it can no longer stand for a new lab.
package actor SpareSandbox {
    /// A spare sandbox that a case has taken over.
    struct Taken {
        let sandbox: Sandbox
        let reading: EarlyReading?
        /// When the restore of the sandbox began.
        let began: ContinuousClock.Instant
    }

    /// Scheduled jobs run in the sandbox while it waits, so over time it differs from a lab that has just started.
    static let lifetime = Duration.seconds(900)
    /// A host that has slept for longer than this has woken its lab with expired leases and missed heartbeats.
    private static let longestPause = 5.0

    private let purpose: String
    /// Its result is the spare sandbox and the lab in it, or nil after an error.
    private var restoringTask: Task<(any RunningLab)?, Never>?
    private var monitoringTask: Task<Void, Never>?
    private var readingTask: Task<Void, Never>?
    private var began = ContinuousClock.now
    /// The time of day shows a sleep of the host even in a VM, whose other clocks stand still meanwhile.
    private var lastAwake = Date.now
    private var latestReading: EarlyReading?
    /// Whether the last spare was deleted for its age, so that a new one is worth its time.
    package private(set) var hasExpired = false

    /// - Parameter purpose: What `drillctl list` says of the sandbox.
    package init(purpose: String) { self.purpose = purpose }

    package var isThere: Bool { restoringTask != nil }

    /// Whether the spare sandbox has started and has been read; from then on, it puts little load on the host.
    package var isReady: Bool { latestReading != nil }

    private var isOutdated: Bool {
        .now > began + Self.lifetime || abs(lastAwake.timeIntervalSinceNow) > Self.longestPause
    }

    /// Starts to restore a spare sandbox in the background, if the host has room and there is no spare yet.
    package func prepare(_ checkpoint: Checkpoint, of profile: Profile, by builder: CheckpointBuilder)
        async
    {
        guard (try? await builder.obstacle() == nil) == true, !isThere else { return }
        began = .now
        lastAwake = .now
        hasExpired = false
        restoringTask = Task {
            guard let sandbox = try? await builder.restore(checkpoint, purpose: purpose, use: .visit) else {
                return nil
            }
            if let system = try? profile.system(in: sandbox) { return system }
            await sandbox.close()
            return nil
        }
        readingTask = Task { await keepReading(profile) }
        monitoringTask = Task { await monitor(by: builder) }
    }

    /// This task is cancelled when the spare is taken or deleted, and it must then change nothing more.
    private func monitor(by builder: CheckpointBuilder) async {
        while (try? await Task.sleep(for: .milliseconds(500))) != nil {
            let isRoomNeeded = (try? await builder.waiting()) != 0
            guard !Task.isCancelled else { return }
            hasExpired = isOutdated
            if isRoomNeeded || hasExpired { return await discard() }
            lastAwake = .now
        }
    }

    /// Keeps the survey recent, so that a case is not blamed for what the lab has changed by itself since then.
    private func keepReading(_ profile: Profile) async {
        while let sandbox = await restoringTask?.value?.sandbox,
            let reading = try? await EarlyReading(of: sandbox, profile: profile, after: latestReading),
            !Task.isCancelled
        {
            latestReading = reading
            guard reading.isValid(for: profile) else { return }
            guard (try? await Task.sleep(for: .seconds(30) * sandbox.provider.slowdown)) != nil else {
                return
            }
        }
        if !Task.isCancelled { await discard() }
    }

    /// Deletes the spare sandbox, even if it is still starting.
    package func discard() async {
        guard let restoreTask = detachSpare() else { return }
        restoreTask.cancel()
        await restoreTask.value?.sandbox.close()
    }

    /// Gives the spare sandbox to the caller, who must close it; nil if there is none, or if it is outdated or unhealthy.
    func take() async -> Taken? {
        if isOutdated { await discard() }
        let reading = latestReading
        let readingTask = readingTask
        guard let restoreTask = detachSpare() else { return nil }
        let restored = await withTaskCancellationHandler {
            await restoreTask.value
        } onCancel: {
            restoreTask.cancel()
        }
        // A survey in progress must have stopped before the caller uses the sandbox.
        await readingTask?.value
        guard let system = restored else { return nil }
        guard await system.answersAllProbes() else {
            await system.sandbox.close()
            return nil
        }
        return Taken(sandbox: system.sandbox, reading: reading, began: began)
    }

    /// Stops monitoring and reading the spare sandbox, and leaves it to the caller.
    ///
    /// - Returns: The task that restores the sandbox, which may still be running; nil if there is no spare.
    private func detachSpare() -> Task<(any RunningLab)?, Never>? {
        monitoringTask.take()?.cancel()
        readingTask.take()?.cancel()
        latestReading = nil
        return restoringTask.take()
    }
}

extension RunningLab {
    /// A quick health check: it asks all probes at once, and has nothing refreshed.
    fileprivate func answersAllProbes() async -> Bool {
        await withTaskGroup(of: Bool.self) { group in
            for probe in probes { group.addTask { (try? await probe.check()) != nil } }
            return await group.allSatisfy(\.self)
        }
    }
}
