import Basics
import Evidence
import Findings

/// Findings that keep a case from passing, and that share an explanation.
struct Complaint {
    private let findings: [any CaseFinding]
    private let fate: Fate
    private let judged: JudgedCase

    /// - Parameter group: One of the groups of `inGroups`.
    init(about group: [CheckResult.Weighed], in judged: JudgedCase) {
        findings = group.map(\.finding)
        fate = group[0].fate
        self.judged = judged
    }

    var result: Verdict.Result { fate == .harm ? .failed : .unproven }
    var cause: Verdict.Cause { findings[0].isAfterBoot ? .restart : findings[0].aspect }
    var isFinal: Bool { findings.contains { $0.isFinal } }

    /// Whether it would fail the case if the host had not disturbed that.
    var isExcused: Bool { fate == .unchecked && findings[0].isCertain }

    var wording: Wording {
        func wording<Kind: CaseFinding>(ofKind first: Kind) -> Wording {
            Kind.wording(of: findings.compactMap { $0 as? Kind }, in: judged)
        }
        var wording = wording(ofKind: findings[0])
        guard findings[0].isAfterBoot else { return wording }
        wording.explanation.lead =
            judged.record.leadAfterBoot(isCertain: findings[0].isCertain) + wording.explanation.lead
        wording.withoutOutput = nil
        return wording
    }

    var objection: Objection {
        let wording = wording
        return Objection(
            result: result, cause: cause, explanation: wording.explanation, listedFacts: wording.listedFacts,
            withoutOutput: wording.withoutOutput, wait: findings[0].wait)
    }
}

extension [Complaint] {
    /// The one that decides the result: the first that fails the case, or the first in the list if none does.
    var gravest: Complaint? { first { $0.result == .failed } ?? first }
}
