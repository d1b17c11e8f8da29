import Basics
import Evidence
import Findings

/// Checks that a case ran all of its phases, and that the section of a drill recovered the lab in time.
struct CourseCheck: Check {
    private struct LateRecovery: CaseFinding {
        let seconds: Double
        let budget: Double
        /// Emulated machines are slower than production.
        let isCertain: Bool
        let wait: Objection.Wait?

        let subject = "the recovery"
        let aspect = Verdict.Cause.budget

        var words: Explanation {
            let times = "recovery took \(seconds.asTime), the budget is \(budget.asTime)"
            guard !isCertain else { return Explanation([times]) }
            return Explanation(
                [times, "on emulated machines, which are slower than prod's, that proves nothing"],
                next: "use a host with KVM, or containers if the case needs no VMs")
        }

        static func wording(of late: [Self], in judged: JudgedCase) -> Wording {
            Wording(explanation: late[0].words, mayQuoteLab: false)
        }
    }

    private enum Omission: CaseFinding {
        /// What the drill has not done, such as `confirming its fault`.
        case phase(String)
        /// No step of the section has succeeded, so the lab has recovered without the runbook's help.
        case section(hasRun: Bool)
        case everyCheck

        var subject: String { "the case" }
        var aspect: Verdict.Cause { if case .section = self { .section } else { .check } }
        var isCertain: Bool { false }

        var words: Explanation {
            switch self {
            case .phase(let name): "the drill ended without \(name)"
            case .everyCheck: "nothing was checked"
            case .section(let hasRun):
                Explanation(
                    [
                        "no step of the section \(hasRun ? "succeeded" : "ran"), so the lab came back by itself"
                    ],
                    next: "`drillctl runbook check` shows what is run")
            }
        }

        static func wording(of omissions: [Self], in judged: JudgedCase) -> Wording {
            Wording(explanation: omissions[0].words, mayQuoteLab: false)
        }
    }

    private let judged: JudgedCase
    private var record: CaseRecord { judged.record }

    init?(_ judged: JudgedCase) { self.judged = judged }

    var findings: [any CaseFinding] {
        guard record.isDrill else { return hasCheckedNothing ? [Omission.everyCheck] : [] }
        let all: [(any CaseFinding)?] = [lateRecovery, omittedPhase.map(Omission.phase), idleSection]
        return all.compactMap(\.self)
    }

    private var hasCheckedNothing: Bool {
        let hasReadStores =
            record.draft.hasNoStore != true && record.ledger.readings.first?.occasion == .recovered
        return (record.draft.checks ?? []).isEmpty && !hasReadStores && record.change?.failure == nil
    }

    private var lateRecovery: LateRecovery? {
        guard let seconds = record.draft.recoverySeconds, let budget = record.draft.budgetSeconds,
            seconds > budget
        else { return nil }
        return LateRecovery(
            seconds: seconds, budget: budget, isCertain: !record.host.isEmulating,
            wait: .init(from: record.injected ?? 0, to: record.healthy ?? 0, lacking: seconds - budget))
    }

    private var omittedPhase: String? {
        if record.confirmed == nil { return "confirming its fault" }
        if !record.section.isFollowed { return "following its section" }
        if record.healthy == nil { return "waiting until the lab was healthy" }
        if record.ledger.readings.isEmpty { return "checking its ledger" }
        return record.survey?.readings.isEmpty == true ? "a second survey" : nil
    }

    private var idleSection: Omission? {
        let section = record.section
        // A control may alter the section on purpose, for example by emptying it.
        let needsNoStep = section.isByHand || section.healsItself || record.draft.mutation != nil
        return section.hasSucceededStep || needsNoStep ? nil : .section(hasRun: !record.draft.steps.isEmpty)
    }
}
