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

    /// The seconds of the longest period in which the case was paused, as by SIGSTOP; nil if there was none.
    var longestPause: Double? {
        delays.filter { $0.share == 0 }.map { $0.span.upperBound - $0.span.lowerBound }.max()
    }

    /// What has disturbed the whole case; nil if the host was at worst busy.
    var problem: String? {
        stop ?? harm
            ?? slept.map {
                "this host slept for \($0.asTime) in the middle of the drill, so the drill "
                    + "proves nothing: keep the host awake and drill again"
            }
    }

    /// Whether the host may be to blame for a finding.
    ///
    /// - Parameter wait: The wait whose timeout is all that shows the finding, if there is one.
    func mayHaveCaused(findingAfter wait: Objection.Wait?, ofDrill isDrill: Bool) -> Bool {
        if stop != nil || harm != nil { return true }
        // In a drill, sleep can explain a timeout, but not a wrong command or a lost write. Some of the checks that
        // judge a change measure time.
        if slept != nil { return wait != nil || !isDrill }
        return wait.flatMap(excuse) != nil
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
