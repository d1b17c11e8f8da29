/// How fast a store took its writes.
package struct LedgerPace: Sendable, Equatable {
    /// Acknowledged writes.
    package let acknowledged: Int
    /// Acknowledged writes a second, from the first one's sending to the last one's acknowledgement.
    package let perSecond: Double
    /// The median time from sending to acknowledgement, in seconds.
    package let median: Double
    /// The longest time from sending to acknowledgement, in seconds.
    package let worst: Double

    /// Computes the pace from a history; nil if nothing was acknowledged.
    package init?(_ history: WriteHistory) {
        let writes = history.writes.filter { $0.outcome == .acknowledged }
        let waits = writes.map { $0.ended - $0.sent }
        guard let first = writes.map(\.sent).min(), let last = writes.map(\.ended).max(),
            let median = waits.median, let worst = waits.max()
        else { return nil }
        acknowledged = writes.count
        perSecond = last > first ? Double(writes.count) / (last - first) : 0
        self.median = median
        self.worst = worst
    }
}
