package import Basics
package import Evidence

/// One reason why a case does not pass.
package struct Objection: Error, Codable, Sendable, Equatable, Explained, CustomStringConvertible {
    /// A span of the case that was too short for something to happen.
    package struct Wait: Codable, Sendable, Equatable {
        /// In seconds since the start of the case.
        let span: ClosedRange<Double>
        /// If the host has taken so many seconds of it, the runbook is not to blame.
        let lacking: Double

        /// - Parameter lacking: By default, half of the span.
        package init(from began: Double, to end: Double, lacking: Double? = nil) {
            span = min(began, end)...end
            self.lacking = lacking ?? (end - began) / 2
        }
    }

    package internal(set) var result: Verdict.Result
    package var cause: Verdict.Cause
    package var explanation: Explanation
    /// How many of its facts repeat the findings that the verdict's survey lists.
    var listedFacts: Int?
    /// The reason in words that quote nothing from the lab, for a case with real backups.
    var withoutOutput: Explanation?
    /// The wait that has expired, if that is all that went wrong.
    package private(set) var wait: Wait?

    package static func failed(
        _ cause: Verdict.Cause, _ explanation: Explanation, withoutOutput: Explanation? = nil,
        after wait: Wait? = nil
    ) -> Self {
        Objection(
            result: .failed, cause: cause, explanation: explanation, withoutOutput: withoutOutput, wait: wait)
    }

    package static func unproven(_ cause: Verdict.Cause, _ explanation: Explanation, next: String? = nil)
        -> Self
    {
        Objection(result: .unproven, cause: cause, explanation: explanation + Explanation([], next: next))
    }

    package var reason: String { explanation.sentence }
    package var description: String { reason }

    /// The same after some words that say when it was found.
    package func led(by words: String) -> Self {
        var longer = self
        longer.explanation.lead = words + explanation.lead
        return longer
    }

    /// The same, if it was found only after the machines were restarted.
    package func afterBoot(in record: CaseRecord) -> Self {
        var later = led(
            by: result == .failed ? "\(record.subject) does not survive a boot: " : "after a boot, ")
        later.cause = .restart
        later.withoutOutput = nil
        return later
    }

    /// The same without a word that may quote a real backup.
    package var withheld: Self {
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
            case .login: "a new SSH login with sudo no longer works"
            case .answers:
                result == .failed
                    ? "the lab no longer answers its clients as before" : "the lab could not be asked"
            default: "the drill ended early"
            }
        var plain = self
        plain.explanation = withoutOutput ?? Explanation([general])
        plain.explanation.facts.append("output is withheld, since it may quote the backup")
        plain.explanation.next = "git config \(CaseRecord.outputSetting) true"
        if withoutOutput == nil { plain.listedFacts = nil }
        return plain
    }
}

extension [Objection] {
    /// The one that decides: the first that fails the case, or else the first of all.
    package var gravest: Objection? { first { $0.result == .failed } ?? first }
}
