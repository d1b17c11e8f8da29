import Basics
import Evidence
import Findings

/// Reports what the phases themselves have seen until the writes were read back: a stop, or a step that has failed.
struct HealthCheck: Check {
    /// A step of an applied change or of a fidelity gate, such as a playbook or a probe.
    private struct FailedStep: CaseFinding {
        let step: Verdict.Check
        let wait: Objection.Wait?

        let aspect = Verdict.Cause.check
        var subject: String { step.name }
        var words: Explanation { "\(step.name): \(step.seen.prefix { !$0.isNewline })" }

        /// A case that has also stopped names both problems.
        static func wording(of steps: [Self], in judged: JudgedCase) -> Wording {
            let stop = judged.record.earlyEnding?.explanation ?? Explanation([])
            return Wording(explanation: stop + Wording(of: steps).explanation)
        }
    }

    private(set) var findings: [any CaseFinding] = []

    init?(_ judged: JudgedCase) {
        let record = judged.record
        guard !record.isDrill else {
            findings = [record.earlyEnding].compactMap(\.self)
            return
        }

        // If the change could not be applied, or left the lab unhealthy, report that cause and not the steps that it broke.
        if let failure = record.change?.failure, record.earlyEnding == nil {
            findings = [failure]
            return
        }
        let wait = record.expiredCheck ?? record.earlyEnding?.wait
        let steps = (record.draft.checks ?? []).filter { !$0.holds }.map { FailedStep(step: $0, wait: wait) }
        findings = steps
        if var ending = record.earlyEnding {
            ending.cause = .check
            if !steps.isEmpty { ending.explanation = FailedStep.wording(of: steps, in: judged).explanation }
            findings.insert(ending, at: 0)
        }
    }
}

extension CaseRecord {
    /// The reason why the case stopped during or before the ledger check; nil if it stopped later or never.
    var earlyEnding: Objection? {
        ending.flatMap { [.survey, .backup, .login, .restart, .answers].contains($0.cause) ? nil : $0 }
    }
}
