/// Every write of one store, in the order in which they were sent, with what became of each.
package struct WriteHistory: Sendable, Equatable {
    /// What the client learned of one write.
    package enum Outcome: Sendable {
        /// The store confirmed that it has the write.
        case acknowledged
        /// The store said no, or could not be reached at all: it cannot have the write.
        case refused
        /// No answer came: the store may have it or not.
        case unknown
    }

    /// One write: its number, when it was sent and answered, and the answer.
    package struct Write: Sendable, Equatable {
        /// Its number, from 1.
        package let number: Int
        /// When it was sent, in seconds since the start of the case.
        package let sent: Double
        /// When its outcome was known, in seconds since the start of the case; nil when the client ended first.
        package var answered: Double?
        /// The outcome.
        package var outcome = Outcome.unknown

        /// When it ended for the client: when it was answered, or when it was sent if no answer came.
        package var ended: Double { answered ?? sent }
    }

    /// The writes by number.
    package var writes: [Write] = []

    /// Makes a history.
    package init(writes: [Write] = []) { self.writes = writes }

    /// The numbers of the acknowledged writes.
    package var acknowledged: [Int] { writes.filter { $0.outcome == .acknowledged }.map(\.number) }

    /// Seconds from `injection` to the first acknowledged write after the last one that was not.
    ///
    /// Zero if every write after the injection was acknowledged. Nil if the store never came back, or if nothing was
    /// written after the injection. If the client ended before a write was answered, that write counts as unknown.
    package func outage(since injection: Double) -> Double? {
        let after = writes.filter { $0.ended >= injection }.sorted { $0.ended < $1.ended }
        guard let last = after.lastIndex(where: { $0.outcome != .acknowledged }) else {
            return after.isEmpty ? nil : 0
        }
        return after[last...].first { $0.outcome == .acknowledged }.map { $0.ended - injection }
    }

    /// The longest time in seconds from one acknowledgement to the next, counting only gaps that end after `injection`.
    ///
    /// It shows what the outage does not: a store that answered late, but answered. The first gap begins at the last
    /// acknowledgement before the injection, or at the injection if there was none. Nil when nothing was acknowledged
    /// after the injection.
    package func longestGap(since injection: Double) -> Double? {
        let moments = writes.filter { $0.outcome == .acknowledged }.map(\.ended).sorted()
        let after = moments.filter { $0 >= injection }
        guard !after.isEmpty else { return nil }
        let all = [moments.last { $0 < injection } ?? injection] + after
        return zip(all, after).map { $1 - $0 }.max()
    }
}
