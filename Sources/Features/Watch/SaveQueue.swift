/// A lab that takes edited files; ``SaveQueue`` decides when.
protocol ChangeTarget: Sendable {
    /// How long the lab may take to become healthy.
    var settle: Duration { get }

    /// The names of the steps that apply these files.
    func names(for files: Set<String>) -> [String]
    /// Whether any probe checks the effect of these files.
    func hasProbes(for files: Set<String>) -> Bool
    /// Applies the files to the lab; the error says what failed.
    func apply(_ files: Set<String>) async throws
    /// Waits until the probes for these files pass; the error says which do not.
    func becomesHealthy(after files: Set<String>, within timeout: Duration) async throws
    /// The last log lines of the services that these files configure.
    func logs(for files: Set<String>) async -> String?
    /// What else the last health check has to say, such as what was pruned.
    var remarks: [String] { get }
}

extension ChangeTarget {
    var remarks: [String] { [] }
}

/// Applies saves one after another, and checks the lab's health after the newest.
///
/// A later save never interrupts the steps of an earlier one, since half a `tofu apply` helps nobody. It does cancel the
/// wait for health, whose result would be about outdated files.
actor SaveQueue {
    private let grace: Duration
    private let report: @Sendable (WatchEvent) -> Void
    private var waiting: (save: FileWatcher.Save, target: any ChangeTarget)?
    /// The files whose steps have not succeeded yet; the next save tries them again.
    private var unapplied: Set<String> = []
    /// All files saved since the lab was last healthy, so that a good save does not hide an earlier one that broke the lab.
    private var unjudged: Set<String> = []
    private var applying: Task<Void, Never>?
    private var judging: Task<Void, Never>?
    /// Whether a save has not had its first result yet.
    private(set) var isBusy = false

    /// The pause between two checks of a lab that has stayed broken.
    static let slowCheck = Duration.seconds(5)

    /// Makes a queue that calls a lab unhealthy if it is not healthy within `grace` of the last step.
    init(grace: Duration, report: @escaping @Sendable (WatchEvent) -> Void) {
        self.grace = grace
        self.report = report
    }

    /// Takes a save, and returns at once.
    func take(_ save: FileWatcher.Save, to target: any ChangeTarget) {
        var save = save
        save.files.formUnion(waiting?.save.files ?? [])
        waiting = (save, target)
        isBusy = true
        judging?.cancel()
        if applying == nil { applying = Task { await applyWaiting() } }
    }

    /// Ends all work and forgets all saves, because the lab is about to end.
    func stop() async {
        for task in [applying, judging] { task?.cancel() }
        await applying?.value
        await judging?.value
        waiting = nil
        unapplied = []
        unjudged = []
        isBusy = false
    }

    private func applyWaiting() async {
        await judging?.value
        while !Task.isCancelled, let (save, target) = waiting {
            waiting = nil
            unapplied.formUnion(save.files)
            unjudged.formUnion(save.files)
            let files = unapplied
            let began = ContinuousClock.now
            let steps = target.names(for: files).joined(separator: ", ")
            do {
                try await target.apply(files)
                unapplied = []
                guard waiting == nil, !Task.isCancelled else { continue }
                let applied = steps.isEmpty ? nil : (steps, began.duration(to: .now))
                judging = Task { await judge(target, savedAt: save.time, applied: applied) }
            } catch {
                guard waiting == nil, !Task.isCancelled else { continue }
                // Skip the probes: they would pass, because the lab still runs the old version.
                let event = WatchEvent(files, .notApplied(steps, "\(error)"), since: save.time)
                await report(event, withLogsOf: target, for: files)
            }
        }
        applying = nil
    }

    /// Reports healthy or unhealthy within the grace period; if unhealthy, keeps checking until the lab recovers.
    private func judge(
        _ target: any ChangeTarget, savedAt time: ContinuousClock.Instant, applied: (String, Duration)?
    ) async {
        let files = unjudged
        guard target.hasProbes(for: files) else {
            unjudged = []
            return answer(WatchEvent(files, .note("nothing to apply"), since: time))
        }
        var failures = 0
        while !Task.isCancelled {
            do {
                if failures > 1 { try await Task.sleep(for: Self.slowCheck) }
                let timeout = [grace, target.settle, .zero][min(failures, 2)]
                try await target.becomesHealthy(after: files, within: timeout)
                try Task.checkCancellation()
                unjudged = []
                var event = WatchEvent(files, failures == 0 ? .healthy(applied) : .recovered, since: time)
                event.remarks = target.remarks
                return answer(event)
            } catch {
                failures += 1
                guard failures <= 2, !Task.isCancelled else { continue }
                let outcome: WatchEvent.Outcome =
                    failures == 1 ? .unhealthy("\(error)") : .stillUnhealthy("\(error)")
                await report(WatchEvent(files, outcome, since: time), withLogsOf: target, for: files)
            }
        }
    }

    private func answer(_ event: WatchEvent) {
        isBusy = waiting != nil
        report(event)
    }

    /// Reports the event first and the logs afterwards, because reading logs from a broken lab may be slow.
    private func report(_ event: WatchEvent, withLogsOf target: any ChangeTarget, for files: Set<String>)
        async
    {
        answer(event)
        guard let logs = await target.logs(for: files), !Task.isCancelled else { return }
        report(WatchEvent(files, .logs(logs), since: .now))
    }
}
