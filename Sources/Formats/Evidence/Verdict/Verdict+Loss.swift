extension Verdict {
    /// The kinds of lost data for which a case can fail.
    package enum Loss: Sendable {
        /// Writes of the clients are lost or damaged.
        case writes
        /// The survey misses data that the lab had.
        case data
    }

    /// What the case has lost; nil if it has not failed, or has failed for something else, such as a slow recovery.
    package var loss: Loss? {
        guard result == .failed else { return nil }
        let lost = ledger.lost ?? 0
        // The ledger also fails a case whose store has only stopped accepting writes.
        let hasStoppedStore = outageSeconds.values.contains(nil)
        if cause == .ledger, lost > 0 || !hasStoppedStore { return .writes }
        // If the section or the lab broke down, the restore that brings the writes back may not have run.
        if [.check, .restart, .survey, .answers].contains(cause), lost > ledger.conceded { return .writes }
        return survey?.hasLostData == true ? .data : nil
    }
}
