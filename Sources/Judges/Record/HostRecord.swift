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
    /// The reason why a machine was stopped to protect the host.
    package var stop: String?
    /// A problem of the host that could cause any objection: it killed a machine, or its disk is full.
    package var harm: String?

    /// Replaces the objections that the host may have caused with objections that only make the case unproven.
    func excusing(_ objections: [Objection], ofDrill isDrill: Bool) -> [Objection] {
        let seen: Explanation = objections.gravest.map { "last seen: \($0)" } ?? Explanation([])
        if let stop { return [.unproven(.host, Explanation([stop]))] }
        if let harm, !objections.isEmpty { return [.unproven(.host, Explanation([harm]) + seen)] }
        guard let slept else { return objections.map(excusingTimeout) }
        let words =
            "this host slept for \(slept.asTime) in the middle of the drill, so the drill "
            + "proves nothing: keep the host awake and drill again"
        // Sleep can explain a timeout, but not a wrong command or a lost write.
        let unexplained = isDrill ? objections.filter { $0.wait == nil } : []
        return [.unproven(.host, Explanation([words]) + seen)] + unexplained
    }

    /// Blames the host for a timeout if its delays were long enough.
    ///
    /// Returns any other objection unchanged.
    private func excusingTimeout(_ objection: Objection) -> Objection {
        guard let wait = objection.wait, let reason = excuse(for: wait) else { return objection }
        // These objections advise an entry in `mayDiffer`, which is wrong advice if the host is the cause.
        let advisesDeclaration = [.outage, .answers].contains(objection.cause)
        let next = advisesDeclaration ? "Run the case again on an idle host." : nil
        return .unproven(.host, Explanation([reason], next: next) + "last seen: \(objection)")
    }

    /// Describes how the host delayed the case during a wait; nil if the delay is too short to explain the timeout.
    func excuse(for wait: Objection.Wait) -> String? {
        var paused = 0.0
        var starved = 0.0
        for delay in delays {
            let overlap = delay.span.clamped(to: wait.span)
            let lost = (overlap.upperBound - overlap.lowerBound) * (1 - delay.share)
            if delay.share == 0 { paused += lost } else { starved += lost }
        }
        let lostSeconds = paused + starved
        guard lostSeconds >= max(wait.lacking, 1) else { return nil }
        let state = paused > starved ? "suspended or paused" : "busy with other work"
        let waitedSeconds = wait.span.upperBound - wait.span.lowerBound
        return "the time ran out while this host was \(state), "
            + "which took \(lostSeconds.asTime) of \(waitedSeconds.asTime)"
    }
}
