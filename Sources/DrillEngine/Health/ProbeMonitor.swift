import Evidence

/// Runs each probe repeatedly while a lab is broken, to measure how long each probe fails.
struct ProbeMonitor: Sendable {
    let probes: [(name: String, check: @Sendable () async throws -> Void)]
    /// Seconds since the start of the case.
    let now: @Sendable () -> Double
    /// The shortest and the longest pause between two checks of a probe, in seconds.
    var pauses = 1.0...20
    var isFaultConfirmed: @Sendable () -> Bool = { true }
    /// The probes whose outage is judged; while one fails, it gets only the shortest pause.
    var judged: Set<String> = []

    /// Asks until it is cancelled.
    func failures() async -> [ProbeFailure] {
        await withTaskGroup { group in
            for probe in probes {
                group.addTask { await failures(of: probe.name, probe.check) }
            }
            return await group.reduce([], +).sorted { ($0.from, $0.probe) < ($1.from, $1.probe) }
        }
    }

    private func failures(of name: String, _ check: () async throws -> Void) async -> [ProbeFailure] {
        var ended = [ProbeFailure]()
        var open = ProbeFailure?.none
        while !Task.isCancelled {
            let asked = now()
            let isEarly = !isFaultConfirmed()
            do {
                try await check()
                open?.to = asked
                if let failure = open.take() { ended.append(failure) }
            } catch {
                guard !Task.isCancelled else { break }
                open = open ?? .init(probe: name, from: asked, to: asked, seen: "\(error)")
            }
            // With this pause, all probes together run for a quarter of the time. A failing probe is checked more
            // often, because its pause counts as outage.
            let factorOfFailure = judged.contains(name) ? 0 : 4
            let pauseFactor = open == nil ? 4 * probes.count : factorOfFailure
            let pause = (now() - asked) * Double(pauseFactor)
            let until = ContinuousClock.now + .seconds(min(pause, pauses.upperBound))
            // A fault may take a while to act. So a probe that still succeeded before the fault was confirmed is
            // checked again right after the confirmation. Otherwise it could miss the whole outage.
            repeat {
                try? await Task.sleep(for: .seconds(pauses.lowerBound))
            } while .now < until && !Task.isCancelled && !(isEarly && open == nil && isFaultConfirmed())
        }
        open?.to = now()
        return ended + [open].compactMap(\.self)
    }
}
