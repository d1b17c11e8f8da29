import Evidence

/// Runs each probe repeatedly while a lab is broken, to measure how long each probe fails.
struct ProbeMonitor: Sendable {
    let probes: [(name: String, check: @Sendable () async throws -> Void)]
    /// Seconds since the start of the case.
    let now: @Sendable () -> Double
    /// The shortest and the longest pause between two checks of a probe, in seconds.
    var pauses = 1.0...20
    var isFaultConfirmed: @Sendable () -> Bool = { true }
    /// The probes whose outage can fail the verdict; while one fails, it is repeated after the shortest pause, for accuracy.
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
                ongoingFailure =
                    ongoingFailure ?? .init(probe: name, from: checkBegan, to: checkBegan, seen: "\(error)")
            }
            // The pause is a multiple of the time that the check took. While all probes succeed, they together run for about
            // a quarter of the time. A failing probe gets a shorter pause, because the pause counts as part of its outage.
            let factorOfFailure = judged.contains(name) ? 0 : 4
            let pauseFactor = ongoingFailure == nil ? 4 * probes.count : factorOfFailure
            let pause = (now() - checkBegan) * Double(pauseFactor)
            let until = ContinuousClock.now + .seconds(min(pause, pauses.upperBound))
            // A fault may take a while to act. So a probe that still succeeded before the fault was confirmed is
            // checked again right after the confirmation. Otherwise it could miss the whole outage.
            repeat {
                try? await Task.sleep(for: .seconds(pauses.lowerBound))
            } while .now < until && !Task.isCancelled
                && !(beganBeforeConfirmation && ongoingFailure == nil && isFaultConfirmed())
        }
        ongoingFailure?.to = now()
        return endedFailures + [ongoingFailure].compactMap(\.self)
    }
}
