/// Everything that the ledger says about one store after a case.
package struct LedgerAccount: Sendable, Equatable {
    /// The store, such as `postgres`.
    package var store: String
    /// What is left of its writes.
    package var judgement: LedgerJudgement
    /// Seconds without service after the fault; see ``WriteHistory/outage(since:)``.
    package var outage: Double?
    /// The longest wait in seconds for the next acknowledgement; see ``WriteHistory/longestGap(since:)``.
    package var longestGap: Double?
    /// The recovery point: how many seconds before the fault the oldest lost write ended.
    ///
    /// 0 if that was after the fault, nil if no write is lost.
    package var recoveryPoint: Double?

    /// What is wrong, in one line; nil when nothing is.
    package var complaint: String? {
        let lists = [
            ("lost", judgement.unconceded), ("duplicated", judgement.duplicated),
            ("corrupted", judgement.corrupted), ("invented", judgement.invented),
            ("acknowledged after the reading began, so not judged", judgement.unjudged),
        ]
        var parts = lists.filter { !$0.1.isEmpty }.map { "\($0.0): \(Self.ranges($0.1))" }
        if let unread = judgement.unread {
            parts.append("\(judgement.isDamaged ? "its data is damaged" : "not read back"): \(unread)")
        }
        return parts.isEmpty ? nil : "\(store): " + parts.joined(separator: "; ")
    }

    /// Numbers as a person writes them: `1-3, 7`.
    package static func ranges(_ numbers: [Int]) -> String {
        var runs: [ClosedRange<Int>] = []
        for number in numbers.sorted() {
            if let last = runs.last, number <= last.upperBound + 1 {
                runs[runs.count - 1] = last.lowerBound...number
            } else {
                runs.append(number...number)
            }
        }
        return runs.map { $0.count == 1 ? "\($0.lowerBound)" : "\($0.lowerBound)-\($0.upperBound)" }
            .joined(separator: ", ")
    }
}
