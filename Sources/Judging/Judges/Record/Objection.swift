package import Basics
package import Evidence
import Findings

/// One reason why a case does not pass.
///
/// A phase makes one if it cannot go on, or cannot check something. The ruling then weighs it as it does any finding.
package struct Objection: Error, Codable, Sendable, Equatable, Explained, CustomStringConvertible {
    /// A period in which the case waited for something that did not happen in time.
    package struct Wait: Codable, Sendable, Equatable {
        /// The start and the end of the wait, in seconds since the start of the case.
        let span: ClosedRange<Double>
        /// The estimated seconds by which the wait was too short.
        ///
        /// If the host was busy or paused for at least this long during the wait, the runbook is not blamed.
        let lacking: Double

        /// Creates a wait between two times, in seconds since the start of the case.
        ///
        /// - Parameter lacking: How many more seconds the case would have needed to succeed. After a timeout, that is
        ///   often unknown. Then pass nil, and half of the wait is used as a rough guess.
        package init(from began: Double, to end: Double, lacking: Double? = nil) {
            span = min(began, end)...end
            self.lacking = lacking ?? (end - began) / 2
        }
    }

    package internal(set) var result: Verdict.Result
    package var cause: Verdict.Cause
    package var explanation: Explanation
    /// How many facts in ``explanation`` are findings of the survey; nil if it is not a list of such findings.
    var listedFacts: Int?
    /// A version of the explanation that quotes no output of the lab.
    ///
    /// It is shown if the case has restored a real backup, because the output may then contain production's data.
    var withoutOutput: Explanation?
    /// The wait that timed out, if that timeout is the only thing that went wrong.
    package private(set) var wait: Wait?

    package static func failed(
        _ cause: Verdict.Cause, _ explanation: Explanation, withoutOutput: Explanation? = nil,
        after wait: Wait? = nil
    ) -> Self {
        Objection(
            result: .failed, cause: cause, explanation: explanation, withoutOutput: withoutOutput, wait: wait)
    }

    /// The advice `next` is used only if the explanation has no advice of its own.
    package static func unproven(_ cause: Verdict.Cause, _ explanation: Explanation, next: String? = nil)
        -> Self
    {
        Objection(result: .unproven, cause: cause, explanation: explanation + Explanation([], next: next))
    }

    package var reason: String { explanation.sentence }
    package var description: String { reason }
    /// Its quotes were marked when it was made.
    package var explanationWithQuotes: Explanation { explanation }

    /// Returns a copy whose reason begins with the given words, such as `after a boot, `.
    package func led(by words: String) -> Self {
        var longer = self
        longer.explanation.lead = words + explanation.lead
        return longer
    }

    /// Returns a copy of this objection which says that the problem appeared only after the reboot.
    package func afterBoot(in record: CaseRecord) -> Self {
        var later = led(by: record.leadAfterBoot(isCertain: isCertain))
        later.cause = .restart
        later.withoutOutput = nil
        return later
    }

    /// A copy without the lab's output, which could quote production's data from a real backup.
    package var withheld: Self {
        let generalReason =
            switch cause {
            case .section: "the section could not be followed"
            case .health: "the lab is not as before the fault"
            case .faultRemains:
                result == .failed ? "the fault is still there" : "the fault may still be there"
            case .ledger: "the check of the clients' writes failed"
            case .survey: "the lab could not be surveyed"
            case .leftBehind: "the recovery has left a secret, access or a setting behind"
            case .backup: "the backup no longer works"
            case .restart: "the recovery does not survive a boot"
            case .login: "a new SSH login with sudo no longer works"
            case .answers:
                result == .failed
                    ? "the lab no longer answers its clients as before" : "the lab could not be asked"
            default: "the drill ended early"
            }
        var safe = self
        safe.explanation = withoutOutput ?? Explanation([generalReason])
        safe.explanation.facts.append("output is withheld, since it may quote the backup")
        safe.explanation.next = "git config \(CaseRecord.outputSetting) true"
        if withoutOutput == nil { safe.listedFacts = nil }
        return safe
    }
}

extension Objection: CaseFinding {
    package var subject: String { "the lab" }
    package var isCertain: Bool { result == .failed }
    var aspect: Verdict.Cause { cause }
    var words: Explanation { explanation }

    static func wording(of stops: [Self], in judged: JudgedCase) -> Wording {
        Wording(
            explanation: stops[0].words, withoutOutput: stops[0].withoutOutput,
            listedFacts: stops[0].listedFacts)
    }
}

extension CaseRecord {
    /// The words that begin the reason if a problem has appeared only after the reboot.
    func leadAfterBoot(isCertain: Bool) -> String {
        isCertain ? "\(subject) does not survive \(restart): " : "after \(restart), "
    }
}
