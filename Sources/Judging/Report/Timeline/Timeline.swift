import Evidence
import Ledger

/// The events of one case, in seconds since its journal began.
struct Timeline {
    /// Something that happened at one moment.
    struct Moment: Equatable {
        var name: String
        var at: Double
        var detail: String
    }

    /// One store's writes, by the moment at which each was answered.
    struct Lane {
        var store: String
        var acknowledged: [Double]
        var refused: [Double]
        var unknown: [Double]
        /// From the fault to the first acknowledged write after the last failed one; nil without an outage.
        ///
        /// For a change, it is the longest gap between two acknowledged writes.
        var outage: ClosedRange<Double>?
        /// Whether the store was still down at the end.
        var isOutForGood = false
        /// The outage in the verdict, which leaves out the drill's own wait.
        var judgedSeconds: Double?
    }

    let moments: [Moment]
    let steps: [StepSpan]
    let lanes: [Lane]
    /// The probes that were seen to fail, by name, each with its failures.
    let probes: [(name: String, failures: [ProbeFailure])]
    /// When the drill itself delayed the recovery, which counts for no outage and no recovery time.
    let wait: ClosedRange<Double>?
    /// The part of the verdict's recovery time that was measured; nil if the verdict has none.
    let recoverySeconds: Double?
    /// The last second that is drawn.
    let end: Double

    /// Reads a case's evidence; nil if it has no event and no write.
    init?(of one: CaseEvidence) {
        let last = one.events.last?.at ?? 0
        let written = one.writes.values.flatMap(\.writes).map(\.ended).max() ?? 0
        guard last > 0 || written > 0 else { return nil }
        moments = one.events.compactMap(Self.moment)
        steps = StepSpan.all(in: one.events)
        // Surveys and quiet runs follow a recovery. They have nothing to draw, and would squeeze all else into a corner.
        let hasRecovered = one.verdict.result == .passed && moments.last?.name == "healthy again"
        let drawn =
            moments.map(\.at) + steps.compactMap(\.end) + one.events.compactMap { ProbeFailure($0.entry)?.to }
        end = max(hasRecovered ? drawn.max() ?? last : last, written)
        probes = Dictionary(grouping: one.events.compactMap { ProbeFailure($0.entry) }, by: \.probe)
            .sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
        wait = one.moment(.confirmed).flatMap { start in
            one.verdict.waitedSeconds.map { start...start + max(0, $0) }
        }
        recoverySeconds = one.verdict.recoverySeconds.map { $0 - (one.declaredSeconds ?? 0) }
        let injected = one.moment(.inject)
        let end = end
        lanes = one.writes.sorted { $0.key < $1.key }.map { store, history in
            Self.lane(store, history, injected: injected, end: end, in: one.verdict)
        }
    }

    private static func moment(_ event: JournalEvent) -> Moment? {
        switch event.entry {
        case .steady(let seen): Moment(name: "steady", at: event.at, detail: words(seen.seen))
        case .inject(let fault):
            Moment(name: "fault", at: event.at, detail: "\(fault.fault) on \(fault.target), \(fault.detail)")
        case .confirmed(let fault):
            Moment(name: "confirmed", at: event.at, detail: "\(fault.vantage) saw: \(fault.seen)")
        case .followed(let section):
            Moment(name: "followed", at: event.at, detail: "the section to its end, \(section.steps) steps")
        case .whole(let seen): Moment(name: "healthy again", at: event.at, detail: words(seen.seen))
        default: nil
        }
    }

    private static func words(_ seen: [String: String]) -> String {
        seen.sorted { $0.key < $1.key }.map { "\($0.key): \($0.value)" }.joined(separator: "; ")
    }

    private static func lane(
        _ store: String, _ history: WriteHistory, injected: Double?, end: Double, in verdict: Verdict
    ) -> Lane {
        // A write that was under way when the clients were stopped says nothing about its store.
        let history = WriteHistory(writes: history.writes.filter { $0.answered != nil })
        func answers(_ outcome: WriteHistory.Outcome) -> [Double] {
            history.writes.filter { $0.outcome == outcome }.map(\.ended).sorted()
        }
        var lane = Lane(
            store: store, acknowledged: answers(.acknowledged), refused: answers(.refused),
            unknown: answers(.unknown))
        // Without a write after the fault, it is unknown whether the store was out.
        guard let injected, history.writes.contains(where: { $0.ended >= injected }) else { return lane }
        guard let seconds = history.outage(since: injected) else {
            lane.outage = injected...max(injected, end)
            lane.isOutForGood = true
            return lane
        }
        lane.judgedSeconds = verdict.storeOutages[store] ?? nil
        guard (lane.judgedSeconds ?? seconds) > 0 else { return lane }
        let isOfChange = verdict.kind == .apply || verdict.change != nil
        lane.outage =
            isOfChange ? longestGap(in: lane.acknowledged, since: injected) : injected...injected + seconds
        return lane
    }

    private static func longestGap(in moments: [Double], since injected: Double) -> ClosedRange<Double>? {
        let ends = moments.filter { $0 >= injected }
        let starts = [moments.last { $0 < injected } ?? injected] + ends
        return zip(starts, ends).max { $0.1 - $0.0 < $1.1 - $1.0 }.map { $0...$1 }
    }
}
