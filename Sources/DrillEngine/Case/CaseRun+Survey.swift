import Evidence
import Machines
import Surveys

/// Checks that the lab has all that it had before the fault, whether or not its author has thought of it.
extension CaseRun {
    /// A real backup replaces the lab's own data, and nothing of production's may reach the evidence.
    private var surveysData: Bool { verdict.backups == nil }

    /// Surveys the lab before the clients start, so that their writes are additions, which only the ledger judges.
    func takeFirstSurvey() async throws {
        guard let rules, let system = system as? any SurveyedSystem else { return }
        let began = now
        do {
            firstSurvey = (try await system.settledSurvey(withData: surveysData), now - began)
        } catch  where !rules.areEnforced && !Task.isCancelled {
            verdict.note("The lab could not be surveyed: \(error).")
        }
    }

    /// Surveys the lab again, and records the comparison with the first survey.
    ///
    /// - Returns: What fails the case, in words; nil if nothing does.
    func differences(in system: any SurveyedSystem, by rules: RecoveryRules) async throws -> String? {
        guard let (before, seconds) = firstSurvey else { return nil }
        stage = "the lab could not be surveyed"
        let began = now
        // A warning is not worth a long wait, and a person has said that he is done.
        let longest = Duration.seconds(rules.areEnforced ? 120 : 5) * system.sandbox.provider.slowdown
        let (_, found) = try await system.survey(
            untilLike: before, withData: surveysData, within: min(plan.settling, longest)
        ) { SurveyComparison(from: before, to: $0, churn: learned.churn, allowing: rules.mayDiffer) }
        record(found, seconds: verdict.survey?.seconds ?? seconds + now - began)
        let words = found.differences.map(\.words)
        let rest = words.count > 2 ? ["the report has \(words.count - 2) more"] : []
        let summary = (words.prefix(2) + rest).joined(separator: "; ")
        guard rules.areEnforced else {
            guard !words.isEmpty else { return nil }
            let warning = "With `schema: 3`, case `\(plan.caseName)` would fail: \(summary). \(found.advice)"
            verdict.warnings = (verdict.warnings ?? []) + [warning]
            return nil
        }
        guard !words.isEmpty else {
            guard found.isIncomplete else { return nil }
            throw DrillEnding.unproven(
                "what was read before the fault cannot be read now: \(found.unread.joined(separator: "; "))")
        }
        noteOwnWords(found.advice)
        if let doubt = learned.doubt, rules.skipRestart == nil {
            throw DrillEnding.unproven(
                "\(summary); it is not known what changes by itself in this lab: \(doubt)")
        }
        if found.mayAllPass { host.noteExpiredWait(since: began) }
        return summary
    }

    private func record(_ found: SurveyComparison, seconds: Double) {
        let unread =
            found.unread.map(shown) + (surveysData ? [] : ["all data, since a real backup replaces it"])
        let survey = Verdict.Survey(
            compared: found.compared, differences: found.differences.map(\.words),
            declared: found.declared.map(\.words), changesByItself: found.churning,
            onlyCounted: found.onlyCounted, notRead: unread, seconds: seconds)
        if verdict.survey == nil { say("compared with the lab before the fault: \(survey.scope)") }
        verdict.survey = survey
        if !unread.isEmpty {
            noteOwnWords("The survey did not read: \(unread.joined(separator: "; ").brief).")
        }
        guard !survey.onlyCounted.isEmpty else { return }
        noteOwnWords(
            "These are so large that only counts or sizes were compared: \(survey.onlyCounted.joined(separator: "; ").brief)."
        )
    }
}

extension SurveyComparison {
    fileprivate var advice: String {
        "If the differences from before the fault are intended, add to the case: \(declaration)"
    }
}
