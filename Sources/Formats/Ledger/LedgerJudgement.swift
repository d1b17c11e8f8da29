/// What a store still has of the writes that it was sent, judged against their history.
///
/// The judgement is a pure function, modelled on Jepsen's set-full checker (https://github.com/jepsen-io/jepsen,
/// `jepsen/src/jepsen/checker.clj`, `set-full`). A write is known to have been there if it was acknowledged or an
/// earlier reading saw it. It is lost if the last reading is complete and lacks it. A write without an answer may be
/// there or not. A write that was never sent must not be there.
///
/// Unlike in Jepsen, a refused write must not be there either, the contents are compared, and nothing is proven unless
/// the last reading is complete.
package struct LedgerJudgement: Sendable, Equatable {
    /// How many writes were acknowledged.
    package var acknowledged = 0
    /// How many writes were refused.
    package var refused = 0
    /// How many writes got no answer, whatever became of them.
    package var unknown = 0
    /// Writes without an answer that turned out to be there: allowed.
    package var recovered: [Int] = []
    /// Writes that were acknowledged, or seen by an earlier reading, and are not there.
    package var lost: [Int] = []
    /// Lost writes that are allowed, because the store's backups need not have them.
    ///
    /// Such a write ended within the conceded period. A backup has no gaps, so a lost write is not conceded if a later write
    /// survived.
    package var conceded: [Int] = []
    /// Writes that are there more than once.
    package var duplicated: [Int] = []
    /// Writes that are there with another content than was sent.
    package var corrupted: [Int] = []
    /// Numbers that are there although they were refused or never sent; 0 stands for something that is not a write.
    package var invented: [Int] = []
    /// Writes that were acknowledged after the last reading began and are not in it; they are not judged.
    package var unjudged: [Int] = []
    /// Why the store's contents are not known; nil when they were read to the end.
    package var unread: String?
    /// Whether the contents are unknown because the store reports damaged data.
    package var isDamaged = false

    /// Judges a history against the readings of its store, oldest first.
    ///
    /// - Parameters:
    ///   - conceding: The seconds since the start of the case whose writes may be lost, because the only copy of them
    ///     was destroyed on purpose; nil for none.
    ///   - listing: How many seconds a backup of the store may take to list its files. It may hold any of the writes
    ///     made meanwhile and lack any other, in no order.
    ///   - expected: What the write of a number holds.
    package init(
        _ history: WriteHistory, readings: [Reading], conceding window: ClosedRange<Double>? = nil,
        listing: Double = 0, expected: (Int) -> String
    ) {
        acknowledged = history.writes.count { $0.outcome == .acknowledged }
        refused = history.writes.count { $0.outcome == .refused }
        unknown = history.writes.count { $0.outcome == .unknown }
        guard let last = readings.last else {
            unread = "it was never read back"
            return
        }
        unread = last.failure
        isDamaged = last.isDamaged
        let outcomes = Dictionary(
            history.writes.map { ($0.number, $0.outcome) }, uniquingKeysWith: { first, _ in first })
        let there = Dictionary(grouping: last.found, by: \.number)
        for (number, copies) in there.sorted(by: { $0.key < $1.key }) {
            guard let outcome = outcomes[number], outcome != .refused else {
                invented.append(number)
                continue
            }
            if outcome == .unknown { recovered.append(number) }
            if copies.count > 1 { duplicated.append(number) }
            if !copies.allSatisfy({ $0.content == expected(number) }) { corrupted.append(number) }
        }
        // Writes that an incomplete reading does not list may be there all the same.
        guard unread == nil else { return }
        let seen = Set(readings.dropLast().flatMap { $0.found.map(\.number) })
        for write in history.writes where there[write.number] == nil {
            if seen.contains(write.number), write.outcome != .refused {
                lost.append(write.number)
            } else if write.outcome == .acknowledged {
                write.ended <= last.began ? lost.append(write.number) : unjudged.append(write.number)
            }
        }
        guard let window else { return }
        let missing = Set(lost)
        let lastKept = history.writes.filter {
            there[$0.number] != nil && $0.ended <= window.upperBound
        }.map(\.sent).max()
        conceded = history.writes.filter {
            missing.contains($0.number) && window.contains($0.ended)
                && (lastKept ?? 0) <= $0.ended + listing
        }.map(\.number)
    }

    /// The lost writes that are not conceded.
    package var unconceded: [Int] { lost.filter { !conceded.contains($0) } }

    /// Whether the store is as it should be, apart from what is conceded; nil if that is unknown.
    ///
    /// It is unknown if nothing wrong was found, but the store was not read to its end or some writes were not judged.
    package var isSound: Bool? {
        guard unconceded.isEmpty, duplicated.isEmpty, corrupted.isEmpty, invented.isEmpty, !isDamaged else {
            return false
        }
        return unread == nil && unjudged.isEmpty ? true : nil
    }
}
