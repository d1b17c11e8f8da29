import Evidence
import Ledger

/// Decides which writes to one store a case may lose, and explains why other losses are not allowed.
///
/// It is used only for cases that are defined in `profile.yml`. All times are seconds since the start of the case.
struct AllowedLoss {
    let store: String
    let injected: Double
    let confirmed: Double
    let followed: Double
    /// The time from which writes may be lost; nil if all writes from before the fault must survive.
    ///
    /// Usually this is when the backup began. For a store that switches to a replica, it is 0 (the start of the case),
    /// because the replica may lack any of the case's writes.
    let since: Double?
    /// Whether the writes between the fault and the restore may be lost.
    let discards: Bool
    /// The first write that was sent once the fault was confirmed.
    let firstInFault: WriteHistory.Write?

    /// Returns the time up to which the store is allowed to lose writes.
    ///
    /// The result is nil if the case allows no loss, or if every write in `lost` was sent too late to be allowed.
    func end(of lost: [WriteHistory.Write]) -> Double? {
        guard allowsAnyLoss else { return nil }
        let latestAllowedSendTime = discards ? followed : confirmed
        let allowedLosses = lost.filter { $0.sent <= latestAllowedSendTime }
        guard let endOfLastLostWrite = allowedLosses.map(\.ended).max() else { return nil }
        // A loss is refused if a newer write in the allowed period has survived. So keep that period short: it ends
        // with the last lost write, or at the injection of the fault, whichever is later.
        return max(endOfLastLostWrite, injected)
    }

    private var allowsAnyLoss: Bool { since != nil || discards }

    func words(for lost: [WriteHistory.Write]) -> Explanation {
        // Only an acknowledged write can be lost. So if the first write after the fault is lost, the store was still
        // working after the fault, and the section must have erased that write.
        let isFirstWriteAfterFaultLost = lost.contains { $0.number == firstInFault?.number }
        let isNeedlessRollback = !allowsAnyLoss && isFirstWriteAfterFaultLost
        if isNeedlessRollback { return needlessRollback(losing: lost.count) }
        let writesByReason = Dictionary(grouping: lost, by: reasonAgainstLosing)
        let oldestFirst = writesByReason.sorted { $0.value[0].number < $1.value[0].number }
        return Explanation(oldestFirst.map { reason, writes in describe(writes, reason: reason) })
    }

    /// The advice does not suggest `allowedLoss` or `discards`, because these settings would hide the section's mistake.
    private func needlessRollback(losing count: Int) -> Explanation {
        Explanation(
            [
                "\(store): the section has rolled this store back, although it kept working through the fault",
                "\(count == 1 ? "1 write is" : "\(count) writes are") lost",
            ], next: "restore only what was damaged")
    }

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
        // The write is in the period of allowed loss. But a restore loses only the newest writes, so the loss is still
        // not allowed if a newer write has survived.
        return "older than a write that is still there"
    }

    /// Returns the start of the period in which this write may be lost; nil if the case allows no such period for it.
    private func startOfAllowedLoss(for write: WriteHistory.Write) -> Double? {
        if let since { return since }
        return discards && write.ended >= injected ? injected : nil
    }
}
