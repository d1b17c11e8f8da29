/// What was measured during a case, in the words of tables and reports.
extension Verdict {
    /// The note on a lab to which no client can write.
    package static let missingStore =
        "The lab has no store, so no loss of writes was measured. To find stores, run `drillctl up`, and then `drillctl init` again."

    /// Such as `0 of 83`; nil if no store was read back.
    package var lostWrites: String? {
        guard hasNoStore != true, let lost = ledger.lost else { return nil }
        let gone = ledger.conceded > 0 ? ", \(ledger.conceded) allowed" : ""
        let unread = unreadStores.map { "; not read back: \($0.joined(separator: ", "))" } ?? ""
        return "\(lost) of \(ledger.acknowledged)\(gone)\(unread)"
    }

    /// What a change that has passed has tried of the apps.
    var visitOfChange: String? { result == .passed ? visit.map { "visited: \($0.words)" } : nil }

    /// The outage and the lost writes of a change, as far as they were measured; nil if neither was.
    var measuresOfChange: String? {
        let outage = longestOutage.flatMap { $0 == "not measured" ? nil : "longest outage: \($0)" }
        let parts = [outage, lostWrites.map { "the drill's own writes lost: \($0)" }].compactMap(\.self)
        return parts.isEmpty ? nil : parts.joined(separator: "; ")
    }
}

extension [Verdict] {
    /// The verdict, if these are one applied change and nothing else.
    package var onlyChange: Verdict? { count == 1 && self[0].kind == .apply ? self[0] : nil }
}
