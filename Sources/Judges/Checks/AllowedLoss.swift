import Evidence
import Ledger

/// Which writes of one store a case of a manifest may lose, and why it may not lose the others.
///
/// All times are seconds since the start of the case.
struct AllowedLoss {
    let store: String
    /// When the fault was injected, when it was confirmed, and when the section had ended.
    let injected: Double, confirmed: Double, followed: Double
    /// When the backup began, or 0 for a replica that lags; nil if no write from before the fault may be lost.
    let since: Double?
    /// Whether the writes between the fault and the restore may be lost.
    let discards: Bool
    /// The first write that was sent once the fault was confirmed.
    let firstInFault: WriteHistory.Write?

    /// When the allowed loss ends: at the fault, or at the last lost write after it; nil if no such write is lost.
    ///
    /// It ends no later, because the writes that follow a restore are kept, and must not look like a gap in the backup.
    func end(of lost: [WriteHistory.Write]) -> Double? {
        guard since != nil || discards else { return nil }
        return lost.filter { $0.sent <= (discards ? followed : confirmed) }.map { max($0.ended, injected) }
            .max()
    }

    /// How many writes are lost, from when, and why that is not allowed.
    func words(for lost: [WriteHistory.Write]) -> Explanation {
        // No key is offered for this, since it would hide that the section destroys what the fault has spared.
        if since == nil, !discards, lost.contains(where: { $0.number == firstInFault?.number }) {
            return Explanation(
                [
                    "\(store): the section has rolled this store back, although it kept working through the fault",
                    "\(lost.count == 1 ? "1 write is" : "\(lost.count) writes are") lost",
                ], next: "restore only what was damaged")
        }
        let groups = Dictionary(grouping: lost, by: whyNot).sorted { $0.value[0].number < $1.value[0].number }
        let facts = groups.map { why, writes in
            let first = moment(writes[0].ended)
            let last = moment(writes[writes.count - 1].ended)
            let numbers = LedgerAccount.ranges(writes.map(\.number))
            return writes.count == 1
                ? "\(store): 1 write is lost (number \(numbers), from \(first) the fault): it is \(why)"
                : "\(store): \(writes.count) writes are lost (numbers \(numbers), from \(first) to \(last) the fault): they are \(why)"
        }
        return Explanation(facts)
    }

    private func moment(_ time: Double) -> String {
        "\(abs(time - injected).asTime) \(time < injected ? "before" : "after")"
    }

    private func whyNot(_ write: WriteHistory.Write) -> String {
        if write.sent > followed { return "newer than the recovery" }
        if write.sent > confirmed, !discards {
            return "newer than the fault, and the case has no `discards: [\(store)]`"
        }
        guard let begin = since ?? (discards && write.ended >= injected ? injected : nil) else {
            return "acknowledged, and the case has no `allowedLoss: [\(store)]`"
        }
        return write.ended < begin ? "older than the backup" : "older than a write that is still there"
    }
}
