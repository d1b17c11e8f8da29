import Evidence

/// The ways in which the host disturbed a case.
///
/// While the host is suspended or busy, the lab makes no progress, but the time for its deadlines still runs. A
/// timeout in such a period says nothing about the runbook.
package struct HostRecord: Codable, Sendable {
    /// A period in which the host slowed down or paused the case.
    package struct Delay: Codable, Sendable {
        let span: ClosedRange<Double>
        /// The share of a processor that the case could get in this period; 0 if the case was paused.
        package let share: Double

        package init(span: ClosedRange<Double>, share: Double) {
            self.span = span
            self.share = share
        }
    }

    /// Whether the machines are emulated, and so slower than production's.
    package var isEmulating = false
    package var delays: [Delay] = []
    /// The number of seconds for which the host was asleep; nil if it did not sleep.
    package var slept: Double?
    /// The reason why the drill stopped one of the lab's machines to protect the host's disk; nil if it stopped none.
    package var stop: String?
    /// A message that the host has killed one of the lab's machines, or that the host's disk is full.
    ///
    /// Either problem could be the cause of any objection.
    package var harm: String?

    /// Replaces an objection if the host may be to blame, for example because it slept.
    ///
    /// The replacement names the host's problem, and makes the case unproven instead of failed.
    func excusing(_ objections: [Objection], ofDrill isDrill: Bool) -> [Objection] {
        // Stopping a machine was not part of the case, so the case proves nothing, even if no check has objected.
        if let reasonForStop = stop { return [.unproven(.host, Explanation([reasonForStop]))] }
        // A killed machine or a full disk can explain any objection. But a case without objections still passes.
        if let hostProblem = harm, !objections.isEmpty { return [blamingHost(hostProblem, for: objections)] }
        if let slept { return excusingSleep(of: slept, objections, ofDrill: isDrill) }
        // A host that stayed awake may still have been busy, which can explain only timeouts.
        return objections.map(excusingTimeout)
    }

    private func excusingSleep(of seconds: Double, _ objections: [Objection], ofDrill isDrill: Bool)
        -> [Objection]
    {
        let words =
            "this host slept for \(seconds.asTime) in the middle of the drill, so the drill "
            + "proves nothing: keep the host awake and drill again"
        let objectionToSleep = blamingHost(words, for: objections)
        // Some of the checks that judge a change measure time, so the sleep replaces all other objections.
        guard isDrill else { return [objectionToSleep] }
        // In a drill, sleep can explain a timeout, but not a wrong command or a lost write.
        let withoutTimeouts = objections.filter { $0.wait == nil }
        return [objectionToSleep] + withoutTimeouts
    }

    private func blamingHost(_ problem: String, for objections: [Objection]) -> Objection {
        let lastSeen: Explanation = objections.gravest.map { "last seen: \($0)" } ?? Explanation([])
        return .unproven(.host, Explanation([problem]) + lastSeen)
    }

    private func excusingTimeout(_ objection: Objection) -> Objection {
        guard let wait = objection.wait, let reason = excuse(for: wait) else { return objection }
        // Such an objection normally advises `mayDiffer`. The host is to blame here, so give other advice.
        let advisesDeclaration = [.outage, .answers].contains(objection.cause)
        let next = advisesDeclaration ? "Run the case again on an idle host." : nil
        return .unproven(.host, Explanation([reason], next: next) + "last seen: \(objection)")
    }

    /// Describes how the host delayed the case during a wait; nil if the delay is too short to explain the timeout.
    func excuse(for wait: Objection.Wait) -> String? {
        let pauses = delays.filter { $0.share == 0 }
        let slowdowns = delays.filter { $0.share != 0 }
        let pausedSeconds = secondsLost(to: pauses, during: wait)
        let busySeconds = secondsLost(to: slowdowns, during: wait)
        let lostSeconds = pausedSeconds + busySeconds
        guard lostSeconds >= max(wait.lacking, 1) else { return nil }
        let state = pausedSeconds > busySeconds ? "suspended or paused" : "busy with other work"
        let waitedSeconds = wait.span.upperBound - wait.span.lowerBound
        return "the time ran out while this host was \(state), "
            + "which took \(lostSeconds.asTime) of \(waitedSeconds.asTime)"
    }

    /// Returns how many seconds of a wait these delays have taken from the case.
    ///
    /// For example, if the case had only a quarter of a processor for 20 s of the wait, it has lost 15 s.
    private func secondsLost(to delays: [Delay], during wait: Objection.Wait) -> Double {
        var seconds = 0.0
        for delay in delays {
            let overlap = delay.span.clamped(to: wait.span)
            seconds += (overlap.upperBound - overlap.lowerBound) * (1 - delay.share)
        }
        return seconds
    }
}
