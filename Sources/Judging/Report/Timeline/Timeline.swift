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
        var outage: ClosedRange<Double>?
        /// Whether the store was still down at the end.
        var isOutForGood = false
        /// The longest time between two acknowledgements after the fault; nil if there was none.
        var longestGap: Double?
    }

    let moments: [Moment]
    let steps: [StepSpan]
    let lanes: [Lane]
    /// The probes that were seen to fail, by name, each with its failures.
    let probes: [(name: String, failures: [ProbeFailure])]
    /// The last second of which anything is known.
    let end: Double

    /// Reads a case's evidence; nil if it has no event and no write.
    init?(of one: CaseEvidence) {
        let last = one.events.last?.at ?? 0
        let written = one.writes.values.flatMap(\.writes).map(\.ended).max() ?? 0
        guard last > 0 || written > 0 else { return nil }
        end = max(last, written)
        moments = one.events.compactMap(Self.moment)
        steps = StepSpan.all(in: one.events)
        probes = Dictionary(grouping: one.events.compactMap { ProbeFailure($0.entry) }, by: \.probe)
            .sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
        let injected = one.moment(.inject)
        let end = end
        lanes = one.writes.sorted { $0.key < $1.key }.map { store, history in
            Self.lane(store, history, injected: injected, end: end)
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
        _ store: String, _ history: WriteHistory, injected: Double?, end: Double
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
        lane.longestGap = history.longestGap(since: injected)
        if let seconds = history.outage(since: injected) {
            lane.outage = seconds > 0 ? injected...injected + seconds : nil
        } else {
            lane.outage = injected...max(injected, end)
            lane.isOutForGood = true
        }
        return lane
    }
}
