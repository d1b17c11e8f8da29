import Basics
import Evidence
import Findings
import Surveys

/// Checks that the lab still has its data.
///
/// After a recovery, it must also have its old settings.
struct DataCheck: Check {
    private let judged: JudgedCase
    private let first: ComparedSurvey

    init?(_ judged: JudgedCase) {
        guard let first = judged.surveys.first else { return nil }
        self.judged = judged
        self.first = first
    }

    var name: String? { judged.isChange ? "data" : nil }
    var success: String? { judged.summary?.success }
    var usedEntries: [String] { judged.surveys.flatMap(\.comparison.usedDeclarations) }

    /// Damage from the reboot is left out, because `BootCheck` reports it.
    var findings: [any CaseFinding] {
        first.findings + judged.laterFindings.filter { !$0.isAfterBoot }
            + (judged.summary?.requiredColumns ?? []) + (judged.summary?.sideEffects ?? [])
    }

    func report(in verdict: inout Verdict) {
        guard !judged.isChange else {
            verdict.survey = judged.surveys.last?.summary
            return
        }
        for (index, survey) in judged.surveys.enumerated() {
            survey.fill(&verdict, isFirstReading: index == 0)
        }
    }
}

/// What remains of one survey's findings after the quiet runs and the user's entries.
struct DataFinding: CaseFinding {
    enum Kind {
        /// `doubt` is the error of a quiet run that might have explained them.
        case differences([SurveyComparison.ItemFinding], doubt: String?)
        /// The damaged items whose restore could not be checked.
        case unseen([SurveyComparison.ItemFinding])
        /// What the first survey has read, and this one could not.
        case unread([String])
        /// A survey has run out of time, so it is not known what has caused any difference.
        case timeout(LabSurvey.Unread, besides: [SurveyComparison.ItemFinding])
    }

    let kind: Kind
    let survey: ComparedSurvey
    var isAfterBoot = false
    /// The scheduled jobs that have caused it, which may be unknown; nil unless it has appeared after them.
    var jobs: [String]?

    let subject = "the data"
    var aspect: Verdict.Cause { if case .unseen = kind { .notSeen } else { .survey } }
    var isCertain: Bool { if case .differences(_, doubt: nil) = kind { true } else { false } }

    /// A longer wait might have removed every difference, as for a service that is still starting.
    var wait: Objection.Wait? { isCertain && survey.comparison.mayAllPass ? survey.reading.wait : nil }

    var words: Explanation { wording.explanation }

    static func wording(of findings: [Self], in judged: JudgedCase) -> Wording { findings[0].wording }

    private var wording: Wording {
        switch kind {
        case .differences(let differences, let doubt):
            let facts = Explanation(
                survey.record.change == nil ? differences.facts : Effect.facts(of: differences))
            if let doubt {
                let why: Explanation =
                    "this may also change without a fault, but the quiet run that would show it has failed: \(doubt)"
                return Wording(explanation: facts + why, listedFacts: facts.facts.count)
            }
            var explanation = facts + Explanation(survey.likelyCauses)
            if let jobs {
                let blamed =
                    jobs.isEmpty ? "scheduled jobs" : "\(jobs.count == 1 ? "job" : "jobs") \(jobs.inWords)"
                explanation.lead = "after the \(blamed), "
            }
            return Wording(explanation: explanation, withoutOutput: facts, listedFacts: facts.facts.count)
        case .unseen(let items):
            return Wording(explanation: Explanation(items.facts), listedFacts: items.facts.count)
        case .unread(let unread):
            return Wording(
                explanation:
                    "what was read before \(survey.record.event) cannot be read now: \(Explanation(unread))")
        case .timeout(let unread, let differences):
            let words = Explanation(
                ["a reading ran out of time: \(unread.place): \(unread.what)"],
                next: "run the case again on an idle host")
            return Wording(
                explanation: differences.isEmpty
                    ? words : words + "these differ: \(Explanation(differences.facts))")
        }
    }
}

extension JudgedCase {
    /// The findings of the later survey, which follows both the scheduled jobs and the reboot.
    ///
    /// Either may have caused a difference. If a job was seen to cause it, the reboot is not blamed.
    var laterFindings: [DataFinding] {
        let jobs = destructiveJobs
        return surveys.dropFirst().flatMap(\.findings).map { found in
            var finding = found
            // An item that could not be compared does not show that the reboot did any harm.
            let mayBeOfBoot = isChange ? found.isCertain : found.aspect != .notSeen
            finding.isAfterBoot = record.hasRestarted && jobs.isEmpty && mayBeOfBoot
            finding.jobs = finding.isAfterBoot ? nil : jobs
            return finding
        }
    }

    /// The names of the jobs after which a difference was first seen that the last survey of a change still shows.
    private var destructiveJobs: [String] {
        let differences = surveys.dropFirst().flatMap(\.comparison.differences)
        let lastingDamage = (record.survey?.jobDamage ?? []).filter {
            differences.contains(where: $0.explains)
        }
        let blamedIDs = lastingDamage.flatMap { damage in [damage.job] + (damage.otherJobs ?? []) }
        return (record.change?.savedAfter?.jobs ?? []).filter { blamedIDs.contains($0.id) }.map(\.fullName)
    }
}
