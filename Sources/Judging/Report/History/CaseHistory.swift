package import Evidence
import Ledger

/// One case of a drill over all runs that include it, oldest first.
package struct CaseHistory: Sendable, Encodable, Equatable {
    /// The case's result in one run.
    package struct Entry: Sendable, Encodable, Equatable {
        /// The run's name.
        package var run: String
        /// When the case began.
        package var started: Timestamp
        package var result: Verdict.Result
        /// The verdict's reason.
        package var reason: String
        /// Whether it was cut off before it had a verdict.
        package var wasCutOff: Bool
        /// From the fault until everything was whole again, in seconds; nil if it never was.
        package var recoverySeconds: Double?
        /// The recovery budget at that time, in seconds.
        package var budgetSeconds: Double?
        /// How long the case took, in seconds; nil when it did not end.
        package var tookSeconds: Double?
        /// The digest of the section's text in that run.
        package var section: String?
    }

    /// The profile it ran in.
    package let profile: String
    package let drill: String
    /// The case within it.
    package let `case`: String
    /// The section's title, as of the latest run.
    package let section: String
    /// Its results, run by run.
    package let entries: [Entry]

    /// Recoveries in seconds, oldest first, of the runs in which everything was whole again.
    package var recoveries: [Double] { entries.compactMap(\.recoverySeconds) }
    /// The recovery of the newest run that was not cut off, in seconds; nil if that one never recovered.
    package var latestRecovery: Double? { entries.last { !$0.wasCutOff }?.recoverySeconds }
    /// The median recovery, in seconds; nil if it never recovered.
    package var median: Double? { recoveries.median }
    /// How long the case usually takes if it passes, in seconds; nil if it never has.
    package var usualSeconds: Double? {
        entries.filter { $0.result == .passed }.compactMap(\.tookSeconds).median
    }

    /// The runs that ended with the section's latest text, and did not pass.
    package var misses: [Entry] { comparable.filter { $0.result != .passed } }

    /// How many comparable runs did not pass, how many there were, and an upper bound for the true failure rate.
    ///
    /// A case that never passed with this text is broken rather than flaky.
    var flakes: (seen: Int, of: Int, atMost: Double) {
        let seen = misses.count
        let ended = comparable.count
        return (seen, ended, ProportionBound.upper(seen, of: ended))
    }

    /// The runs with the section's latest text, without those that were cut off.
    private var comparable: [Entry] {
        entries.filter { $0.section == entries.last?.section && !$0.wasCutOff }
    }
}

extension CaseHistory {
    /// The flakes in words: `0 of 12, at most 23 %`.
    package var flakeWords: String {
        let flakes = flakes
        guard flakes.of > 0 else { return "no end yet" }
        guard flakes.seen < flakes.of else { return "none of \(flakes.of) passed" }
        return "\(flakes.seen) of \(flakes.of), at most \(Int((flakes.atMost * 100).rounded(.up))) %"
    }
}
