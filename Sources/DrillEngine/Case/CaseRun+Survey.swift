import Evidence
import Foundation
import Judges
import Machines
import Runbooks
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

    /// The traces of the lab's files as they are now; empty if nothing will be made of them.
    func traces() async -> LabSurvey {
        guard rules?.areEnforced == true, surveysData, let (first, _) = firstSurvey,
            let system = system as? any SurveyedSystem
        else { return LabSurvey() }
        let began = now
        defer { firstSurvey?.seconds += now - began }
        return await system.traces(after: first)
    }

    /// Surveys the lab again, and records the comparison with the first survey.
    ///
    /// What was hit and not seen leaves the case unproven, but only if nothing fails it later.
    ///
    /// - Returns: What fails the case, in words; nil if nothing does.
    func differences(in system: any SurveyedSystem, by rules: RecoveryRules) async throws -> String? {
        guard let (before, seconds) = firstSurvey else { return nil }
        (stage, course.phase) = ("the lab could not be surveyed", .survey)
        let began = now
        // A warning is not worth a long wait, and a person has said that he is done.
        let longest = Duration.seconds(rules.areEnforced ? 120 : 5) * system.sandbox.provider.slowdown
        var judge = judge(of: before, by: rules)
        var (all, need) = (
            SurveyComparison(from: LabSurvey(), to: LabSurvey()),
            ControlNeed(of: declared, seconds: began - controlSeconds)
        )
        let (after, _) = try await system.survey(
            untilLike: before, withData: surveysData, within: min(plan.settling, longest)
        ) {
            need.restarts = before.hasRestarted(by: $0)
            judge.learned = controls?.learned(for: need) ?? LearnedChurn()
            all = judge.compare($0)
            return judge.counted(of: all)
        }
        let surveyed = now
        if all.hasFindings {
            say(
                "these differ, and a control may still explain them: \(shown((all.differences + all.unseen).summary))"
            )
        }
        if all.mayHaveExpired { need.notBefore = Date() }
        need.isMet = { [judge] churn in
            var judge = judge
            judge.learned.churn.add(churn)
            return !judge.compare(after).hasFindings
        }
        while all.hasFindings, let controls, try await controls.run(need, say: { self.say($0) }) {
            judge.learned = controls.learned(for: need)
            all = judge.compare(after)
        }
        controlSeconds += now - surveyed
        let found = judge.counted(of: all)
        if surveysData { reasonToRestart = all.reasonToRestart }
        try record(.survey(judge: judge, after: after))
        let (ruling, isFirst) = (judge.ruling(on: all), verdict.survey == nil)
        record(found, of: all, seconds: verdict.survey?.seconds ?? seconds + surveyed - began)
        if isFirst, !ruling.warnings.isEmpty { verdict.warnings = (verdict.warnings ?? []) + ruling.warnings }
        if isFirst, rules.areEnforced, !all.emptyData.isEmpty {
            noteOwnWords(
                "The fault hit only data that was empty before the case: \(all.emptyData.joined(separator: "; ").brief). "
                    + "To drill with old data, add a step that writes some to `provision`.")
        }
        for advice in ruling.advice { noteOwnWords(advice) }
        usedDeclarations.formUnion(all.usedDeclarations)
        course.doubt = course.doubt ?? ruling.doubt.map { (.notSeen, $0) }
        guard let objection = ruling.objection else { return nil }
        guard objection.result == .failed else { throw DrillEnding(objection) }
        if found.mayAllPass { host.noteExpiredWait(since: began) }
        return objection.reason
    }

    /// An entry that allows nothing today could hide a loss tomorrow.
    func noteUnusedDeclarations(of rules: RecoveryRules) {
        guard surveysData, plan.variant == nil else { return }
        for entry in rules.mayDiffer where !usedDeclarations.contains(entry) {
            noteOwnWords(
                "The entry `\(entry)` of `mayDiffer` matched nothing in this run. If that stays so, remove it."
            )
        }
    }

    /// The data that has become less, as a hint at why a store takes no writes; nil if there is none.
    func lostData() async -> String? {
        guard let rules, rules.areEnforced, surveysData, let (before, _) = firstSurvey,
            let after = try? await (system as? any SurveyedSystem)?.survey(withData: true, after: before)
        else { return nil }
        var judge = judge(of: before, by: rules)
        judge.learned = controls?.learned(for: ControlNeed(of: declared, restarts: true)) ?? LearnedChurn()
        let losses = judge.compare(after).differences.filter(\.hasShrunk)
        return losses.isEmpty ? nil : losses.summary
    }

    private func judge(of before: LabSurvey, by rules: RecoveryRules) -> SurveyJudge {
        var history = history
        history.destroyed = rules.destroyed
        return SurveyJudge(
            ofCase: plan.caseName, rules: rules, before: before, history: history, learned: LearnedChurn())
    }

    private func record(_ found: SurveyComparison, of all: SurveyComparison, seconds: Double) {
        let unread =
            found.unread.map(shown) + (surveysData ? [] : ["all data, since a real backup replaces it"])
        var survey = Verdict.Survey(
            compared: found.compared, differences: found.differences.map(\.words),
            declared: found.declared.map(\.words), changesByItself: found.churning,
            onlyCounted: found.onlyCounted, notRead: unread, seconds: seconds)
        if rules?.areEnforced == true {
            survey.account(for: all.accounts.map(Verdict.Survey.Hit.init), notSeen: all.unseen.map(\.words))
        }
        if verdict.survey == nil {
            say("compared with the lab before the fault: \(survey.scope)")
            if let tally = survey.tally { say("what was hit: \(tally)") }
        }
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

extension Verdict.Survey.Hit {
    fileprivate init(_ account: SurveyComparison.Account) {
        let state: State =
            switch account.state {
            case .back: .back
            case .different: .different
            case .declared: .declared
            case .notSeen: .notSeen
            }
        self.init(what: account.subject, state: state, detail: account.detail)
    }
}
