import Evidence
import Ledger

/// Decides which writes to one store a case may lose, and explains why other losses are not allowed.
///
/// It applies to the cases that a manifest describes. All times are seconds since the start of the case.
struct AllowedLoss {
    let store: String
    /// The time at which the fault was injected.
    let injected: Double
    /// The time at which the fault was confirmed.
    let confirmed: Double
    /// The time at which the section ended.
    let followed: Double
    /// The time from which writes may be lost; nil if no write from before the fault may be lost.
    ///
    /// It is the start of the backup. For a failover to a replica that may be behind, it is 0.
    let since: Double?
    /// Whether the writes between the fault and the restore may be lost.
    let discards: Bool
    /// The first write that was sent once the fault was confirmed.
    let firstInFault: WriteHistory.Write?

    /// Returns the end of the period whose writes may be lost; nil if no lost write is early enough to be allowed.
    ///
    /// The period ends with the last lost write that is early enough, but not before the fault.
    ///
    /// It must not end later. Inside the period, a write may be lost only if no newer write has survived. The writes
    /// after a restore do survive, so a period that included them would forbid the loss.
    func end(of lost: [WriteHistory.Write]) -> Double? {
        guard since != nil || discards else { return nil }
        let latestAllowed = discards ? followed : confirmed
        let earlyWrites = lost.filter { $0.sent <= latestAllowed }
        return earlyWrites.map { max($0.ended, injected) }.max()
    }

    /// Explains how many writes are lost, when they were made, and why the loss is not allowed.
    func words(for lost: [WriteHistory.Write]) -> Explanation {
        // The store acknowledged a write during the fault, so it was working, and the section has destroyed that write.
        // Do not suggest `allowedLoss` or `discards` here, because they would hide this mistake of the section.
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

    /// Describes a group of lost writes, together with the reason why their loss is not allowed.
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
