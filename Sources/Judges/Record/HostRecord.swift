import Evidence

/// What the host has done to a case.
///
/// Deadlines go on while the host is suspended or busy, but the lab does not. So a wait that expires then says nothing
/// about the runbook.
package struct HostRecord: Codable, Sendable {
    /// A span of the case, and the share of a processor that it could get meanwhile.
    package struct Delay: Codable, Sendable {
        let span: ClosedRange<Double>
        package let share: Double

        package init(span: ClosedRange<Double>, share: Double) {
            self.span = span
            self.share = share
        }
    }

    /// Whether the machines are emulated, and so slower than production's.
    package var isEmulating = false
    package var delays: [Delay] = []
    /// For how many seconds it was asleep.
    package var slept: Double?
    /// Why a machine was stopped for the host's sake.
    package var stop: String?
    /// What would explain any objection: the host has killed a machine, or its disk is full.
    package var harm: String?

    /// The objections that remain once the host is accounted for.
    func excusing(_ objections: [Objection], ofDrill isDrill: Bool) -> [Objection] {
        let seen: Explanation = objections.gravest.map { "last seen: \($0)" } ?? Explanation([])
        if let stop { return [.unproven(.host, Explanation([stop]))] }
        if let harm, !objections.isEmpty { return [.unproven(.host, Explanation([harm]) + seen)] }
        guard let slept else {
            return objections.map { one in
                guard let excuse = one.wait.flatMap(excuse) else { return one }
                // Nobody should declare what the host may have caused.
                let next =
                    [.outage, .answers].contains(one.cause) ? "Run the case again on an idle host." : nil
                return .unproven(.host, Explanation([excuse], next: next) + "last seen: \(one)")
            }
        }
        let words =
            "this host slept for \(slept.asTime) in the middle of the drill, so the drill "
            + "proves nothing: keep the host awake and drill again"
        // Sleep explains neither a wrong command nor a lost write.
        return [.unproven(.host, Explanation([words]) + seen)]
            + objections.filter { isDrill && $0.wait == nil }
    }

    /// Says how the host has taken the time that a wait has lacked; nil if it has not.
    func excuse(for wait: Objection.Wait) -> String? {
        var paused = 0.0
        var starved = 0.0
        for delay in delays {
            let part = delay.span.clamped(to: wait.span)
            let lost = (part.upperBound - part.lowerBound) * (1 - delay.share)
            if delay.share == 0 { paused += lost } else { starved += lost }
        }
        guard paused + starved >= max(wait.lacking, 1) else { return nil }
        return
            "the time ran out while this host was \(paused > starved ? "suspended or paused" : "busy with other work"), "
            + "which took \((paused + starved).asTime) of \((wait.span.upperBound - wait.span.lowerBound).asTime)"
    }
}
