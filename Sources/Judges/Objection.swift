package import Evidence

/// One reason why a case does not pass.
package struct Objection: Error, Codable, Sendable, Equatable, CustomStringConvertible {
    /// A span of the case that was too short for something to happen.
    package struct Wait: Codable, Sendable, Equatable {
        /// In seconds since the start of the case.
        let span: ClosedRange<Double>
        /// If the host has taken so many seconds of it, the runbook is not to blame.
        let lacking: Double

        /// - Parameter lacking: By default, half of the span.
        package init(from began: Double, to end: Double, lacking: Double? = nil) {
            (span, self.lacking) = (min(began, end)...end, lacking ?? (end - began) / 2)
        }
    }

    package internal(set) var result: Verdict.Result
    package var cause: Verdict.Cause
    package var reason: String
    /// The reason in words that quote nothing from the lab, for a case with real backups.
    var withoutOutput: String?
    /// The wait that has expired, if that is all that went wrong.
    package private(set) var wait: Wait?

    package static func failed(
        _ cause: Verdict.Cause, _ reason: String, withoutOutput: String? = nil, after wait: Wait? = nil
    ) -> Self {
        Objection(result: .failed, cause: cause, reason: reason, withoutOutput: withoutOutput, wait: wait)
    }

    package static func unproven(_ cause: Verdict.Cause, _ reason: String) -> Self {
        Objection(result: .unproven, cause: cause, reason: reason)
    }

    package var description: String { reason }

    /// The same, if it was found only after the machines were restarted.
    package func afterBoot(in record: CaseRecord) -> Self {
        let words = result == .failed ? "\(record.subject) does not survive a boot: " : "after a boot, "
        return Objection(result: result, cause: .restart, reason: words + reason, wait: wait)
    }

    /// The same without a word that may quote a real backup.
    var withheld: Self {
        let general =
            switch cause {
            case .section: "the section could not be followed"
            case .health: "the lab is not as before the fault"
            case .faultRemains:
                result == .failed ? "the fault is still there" : "the fault may still be there"
            case .ledger: "the check of the clients' writes failed"
            case .survey: "the lab could not be surveyed"
            case .backup: "the backup no longer works"
            case .restart: "the recovery does not survive a boot"
            default: "the drill ended early"
            }
        var plain = self
        plain.reason =
            "\(withoutOutput ?? general); output is withheld, since it may quote the backup; "
            + "next: git config \(CaseRecord.outputSetting) true"
        return plain
    }
}

extension [Objection] {
    /// The one that decides: the first that fails the case, or else the first of all.
    package var gravest: Objection? { first { $0.result == .failed } ?? first }
}
