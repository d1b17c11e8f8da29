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
    /// The time from which writes may be lost; nil if all writes from before the fault must survive.
    ///
    /// Usually this is when the backup began. It is 0 if the store fails over to a replica that may lag behind.
    let since: Double?
    /// Whether the writes between the fault and the restore may be lost.
    let discards: Bool
    /// The first write that was sent once the fault was confirmed.
    let firstInFault: WriteHistory.Write?

    /// Returns the time until which writes may be lost; nil if none of the `lost` writes is allowed to be lost.
    ///
    /// For example, the fault is at 10 s, and the last write that may be lost ends at 12 s. The result is then 12 s.
    func end(of lost: [WriteHistory.Write]) -> Double? {
        guard allowsAnyLoss else { return nil }
        let mayLoseWritesSentUntil = discards ? followed : confirmed
        let earlyWrites = lost.filter { $0.sent <= mayLoseWritesSentUntil }
        guard let endOfLastWrite = earlyWrites.map(\.ended).max() else { return nil }
        // End as early as possible: a write that survives before this time forbids the loss of all older writes.
        return max(endOfLastWrite, injected)
    }

    /// Whether the store may lose any writes, either from before the fault or from after it.
    private var allowsAnyLoss: Bool { since != nil || discards }

    /// Explains how many writes are lost, when they were made, and why the loss is not allowed.
    func words(for lost: [WriteHistory.Write]) -> Explanation {
        let hasLostWriteFromDuringFault = lost.contains { $0.number == firstInFault?.number }
        if !allowsAnyLoss, hasLostWriteFromDuringFault { return needlessRollback(losing: lost.count) }
        let writesByReason = Dictionary(grouping: lost, by: reasonAgainstLosing)
        let oldestFirst = writesByReason.sorted { $0.value[0].number < $1.value[0].number }
        return Explanation(oldestFirst.map { reason, writes in describe(writes, reason: reason) })
    }

    /// Explains that the section has destroyed writes in a store that kept working during the fault.
    ///
    /// The advice does not suggest `allowedLoss` or `discards`, because these settings would hide the section's mistake.
    private func needlessRollback(losing count: Int) -> Explanation {
        Explanation(
            [
                "\(store): the section has rolled this store back, although it kept working through the fault",
                "\(count == 1 ? "1 write is" : "\(count) writes are") lost",
            ], next: "restore only what was damaged")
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

    /// Says why the loss of a write is not allowed, in words that follow "it is".
    private func reasonAgainstLosing(_ write: WriteHistory.Write) -> String {
        let isSentAfterSection = write.sent > followed
        if isSentAfterSection { return "newer than the recovery" }
        let isSentAfterFault = write.sent > confirmed
        if isSentAfterFault, !discards {
            return "newer than the fault, and the case has no `discards: [\(store)]`"
        }
        guard let allowedFrom = startOfAllowedLoss(for: write) else {
            return "acknowledged, and the case has no `allowedLoss: [\(store)]`"
        }
        if write.ended < allowedFrom { return "older than the backup" }
        // The write is in the allowed period, so the only reason left is that a newer write has survived.
        return "older than a write that is still there"
    }

    /// Returns the time from which writes may be lost; nil if neither ``since`` nor ``discards`` applies to this write.
    private func startOfAllowedLoss(for write: WriteHistory.Write) -> Double? {
        if let since { return since }
        // The setting `discards` covers only the writes that ended after the fault was injected.
        return discards && write.ended >= injected ? injected : nil
    }
}
