import Evidence

/// The ways in which the host disturbed a case.
///
/// While the host is suspended or busy, the lab makes no progress, but the time for its deadlines still runs. A
/// timeout in such a period says nothing about the runbook.
package struct HostRecord: Codable, Sendable {
    /// A period in which the host slowed down or paused the case.
    package struct Delay: Codable, Sendable {
        let span: ClosedRange<Double>
        /// The share of a processor that the case could get in this period.
        ///
        /// It is 0 if the case was paused.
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

    /// Returns the objections that remain once the problems of the host are taken into account.
    ///
    /// The runbook is not blamed for what the host may have caused. So such objections are replaced with an objection
    /// that names the host's problem, and that only makes the case unproven.
    func excusing(_ objections: [Objection], ofDrill isDrill: Bool) -> [Objection] {
        let lastSeen: Explanation = objections.gravest.map { "last seen: \($0)" } ?? Explanation([])
        // A case in which a machine was stopped proves nothing, even if no check has objected.
        if let reasonForStop = stop { return [.unproven(.host, Explanation([reasonForStop]))] }
        // A killed machine or a full disk can explain any objection. But a case without objections still passes.
        if let hostProblem = harm, !objections.isEmpty {
            return [.unproven(.host, Explanation([hostProblem]) + lastSeen)]
        }
        // A host that stayed awake may still have been busy, which can explain only timeouts.
        guard let slept else { return objections.map(excusingTimeout) }
        // A case during which the host slept never passes.
        let words =
            "this host slept for \(slept.asTime) in the middle of the drill, so the drill "
            + "proves nothing: keep the host awake and drill again"
        // Sleep can explain a timeout, but not a wrong command or a lost write, so a drill keeps those objections. Other
        // cases keep none. There, sleep can also fail a check without a timeout, such as the check for a long outage.
        let notDueToSleep = isDrill ? objections.filter { $0.wait == nil } : []
        return [.unproven(.host, Explanation([words]) + lastSeen)] + notDueToSleep
    }

    /// Turns a timeout into an unproven result if the host was busy or paused for enough of the wait.
    ///
    /// Returns any other objection unchanged.
    private func excusingTimeout(_ objection: Objection) -> Objection {
        guard let wait = objection.wait, let reason = excuse(for: wait) else { return objection }
        // Objections to an outage or to an answer advise an entry in `mayDiffer`. That is wrong if the host is the cause.
        let advisesDeclaration = [.outage, .answers].contains(objection.cause)
        let next = advisesDeclaration ? "Run the case again on an idle host." : nil
        return .unproven(.host, Explanation([reason], next: next) + "last seen: \(objection)")
    }

    /// Describes how the host delayed the case during a wait; nil if the delay is too short to explain the timeout.
    func excuse(for wait: Objection.Wait) -> String? {
        var pausedSeconds = 0.0
        var busySeconds = 0.0
        for delay in delays {
            let overlap = delay.span.clamped(to: wait.span)
            let secondsTaken = (overlap.upperBound - overlap.lowerBound) * (1 - delay.share)
            if delay.share == 0 { pausedSeconds += secondsTaken } else { busySeconds += secondsTaken }
        }
        let lostSeconds = pausedSeconds + busySeconds
        guard lostSeconds >= max(wait.lacking, 1) else { return nil }
        let state = pausedSeconds > busySeconds ? "suspended or paused" : "busy with other work"
        let waitedSeconds = wait.span.upperBound - wait.span.lowerBound
        return "the time ran out while this host was \(state), "
            + "which took \(lostSeconds.asTime) of \(waitedSeconds.asTime)"
    }
}
