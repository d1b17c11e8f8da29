import Evidence

/// Runs each probe repeatedly while a lab is broken, to measure how long each probe fails.
struct ProbeMonitor: Sendable {
    let probes: [(name: String, check: @Sendable () async throws -> Void)]
    /// Seconds since the start of the case.
    let now: @Sendable () -> Double
    /// The shortest and the longest pause between two checks of a probe, in seconds.
    var pauses = 1.0...20
    var isFaultConfirmed: @Sendable () -> Bool = { true }
    /// The names of the probes whose outage can fail the case, and must therefore be measured exactly.
    var judged: Set<String> = []

    /// Runs the probes until the task is cancelled, and then returns the periods in which they have failed.
    func failures() async -> [ProbeFailure] {
        await withTaskGroup { group in
            for probe in probes {
                group.addTask { await failures(of: probe.name, probe.check) }
            }
            return await group.reduce([], +).sorted { ($0.from, $0.probe) < ($1.from, $1.probe) }
        }
    }

    private func failures(of name: String, _ check: () async throws -> Void) async -> [ProbeFailure] {
        var endedFailures = [ProbeFailure]()
        var ongoingFailure = ProbeFailure?.none
        while !Task.isCancelled {
            let checkBegan = now()
            let beganBeforeConfirmation = !isFaultConfirmed()
            do {
                try await check()
                ongoingFailure?.to = checkBegan
                if let failure = ongoingFailure.take() { endedFailures.append(failure) }
            } catch {
                guard !Task.isCancelled else { break }
                if ongoingFailure == nil {
                    ongoingFailure = ProbeFailure(
                        probe: name, from: checkBegan, to: checkBegan, seen: "\(error)")
                }
            }
            let isFailing = ongoingFailure != nil
            let seconds = pauseSeconds(for: name, isFailing: isFailing, checkSeconds: now() - checkBegan)
            // A check that succeeded before the fault was confirmed may have come too early to see the outage. In that
            // case, end the pause as soon as the fault is confirmed, and check again.
            await pause(for: seconds, endsAtConfirmation: beganBeforeConfirmation && !isFailing)
        }
        ongoingFailure?.to = now()
        if let ongoingFailure { endedFailures.append(ongoingFailure) }
        return endedFailures
    }

    private func pauseSeconds(for name: String, isFailing: Bool, checkSeconds: Double) -> Double {
        let mustMeasureOutageExactly = judged.contains(name)
        if isFailing && mustMeasureOutageExactly { return 0 }
        // To limit the load, healthy probes pause so long that together they are busy about a quarter of the time.
        let factorWhileHealthy = 4 * probes.count
        // A failing probe is checked more often, because a long pause would make its outage look longer.
        let factorWhileFailing = 4
        let factor = isFailing ? factorWhileFailing : factorWhileHealthy
        return min(checkSeconds * Double(factor), pauses.upperBound)
    }

    private func pause(for seconds: Double, endsAtConfirmation: Bool) async {
        let end = ContinuousClock.now + .seconds(seconds)
        while true {
            try? await Task.sleep(for: .seconds(pauses.lowerBound))
            if .now >= end || Task.isCancelled { return }
            if endsAtConfirmation, isFaultConfirmed() { return }
        }
    }
}
