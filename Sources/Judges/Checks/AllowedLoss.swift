import Evidence
import Ledger

/// Decides which writes to one store a manifest's case may lose, and explains why other losses are not allowed.
///
/// All times are seconds since the start of the case.
struct AllowedLoss {
    let store: String
    /// The time at which the fault was injected.
    let injected: Double
    /// The time at which the fault was confirmed.
    let confirmed: Double
    /// The time at which the section ended.
    let followed: Double
    /// The time from which writes may be lost: the start of the backup, or 0 for a replica that lags.
    ///
    /// It is nil if no write from before the fault may be lost.
    let since: Double?
    /// Whether the writes between the fault and the restore may be lost.
    let discards: Bool
    /// The first write that was sent once the fault was confirmed.
    let firstInFault: WriteHistory.Write?

    /// Returns the time at which the allowed loss ends; nil if none of the lost writes is early enough to be allowed.
    ///
    /// This is the time of the fault, or of the last such write if that is later. The period must not be longer: the
    /// writes after a restore are kept, and inside the period they would look like a gap in the backup.
    func end(of lost: [WriteHistory.Write]) -> Double? {
        guard since != nil || discards else { return nil }
        let latestAllowed = discards ? followed : confirmed
        let earlyWrites = lost.filter { $0.sent <= latestAllowed }
        return earlyWrites.map { max($0.ended, injected) }.max()
    }

    /// Explains how many writes are lost, when they were made, and why the loss is not allowed.
    func words(for lost: [WriteHistory.Write]) -> Explanation {
        // This message suggests no manifest key. A key would hide that the section destroys data that survived the fault.
        if since == nil, !discards, lost.contains(where: { $0.number == firstInFault?.number }) {
            return Explanation(
                [
                    "\(store): the section has rolled this store back, although it kept working through the fault",
                    "\(lost.count == 1 ? "1 write is" : "\(lost.count) writes are") lost",
                ], next: "restore only what was damaged")
        }
        let writesByReason = Dictionary(grouping: lost, by: reasonAgainstLosing)
        let groups = writesByReason.sorted { left, right in left.value[0].number < right.value[0].number }
        return Explanation(groups.map { reason, writes in describe(writes, reason: reason) })
    }

    /// Describes lost writes that are not allowed for the same reason.
    private func describe(_ writes: [WriteHistory.Write], reason: String) -> String {
        let first = relativeToFault(writes[0].ended)
        let last = relativeToFault(writes[writes.count - 1].ended)
        let numbers = LedgerAccount.ranges(writes.map(\.number))
        return writes.count == 1
            ? "\(store): 1 write is lost (number \(numbers), from \(first) the fault): it is \(reason)"
            : "\(store): \(writes.count) writes are lost (numbers \(numbers), from \(first) to \(last) the fault): they are \(reason)"
    }

    private func relativeToFault(_ time: Double) -> String {
        "\(abs(time - injected).asTime) \(time < injected ? "before" : "after")"
    }

    private func reasonAgainstLosing(_ write: WriteHistory.Write) -> String {
        if write.sent > followed { return "newer than the recovery" }
        if write.sent > confirmed, !discards {
            return "newer than the fault, and the case has no `discards: [\(store)]`"
        }
        let isDiscardable = discards && write.ended >= injected
        guard let allowedFrom = since ?? (isDiscardable ? injected : nil) else {
            return "acknowledged, and the case has no `allowedLoss: [\(store)]`"
        }
        return write.ended < allowedFrom ? "older than the backup" : "older than a write that is still there"
    }
}
