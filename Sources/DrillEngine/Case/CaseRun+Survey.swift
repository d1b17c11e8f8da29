import Evidence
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

    /// The traces of the first survey's files as they are now; empty if nothing will be made of them.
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
        stage = "the lab could not be surveyed"
        let began = now
        // A warning is not worth a long wait, and a person has said that he is done.
        let longest = Duration.seconds(rules.areEnforced ? 120 : 5) * system.sandbox.provider.slowdown
        var all = SurveyComparison(from: LabSurvey(), to: LabSurvey())
        let (_, found) = try await system.survey(
            untilLike: before, withData: surveysData, within: min(plan.settling, longest)
        ) {
            all = compare(before, with: $0, by: rules)
            return rules.accountsForDamage ? all : all.withoutExtras
        }
        let isFirst = verdict.survey == nil
        record(found, of: all, seconds: verdict.survey?.seconds ?? seconds + now - began)
        guard rules.areEnforced else {
            if !found.differences.isEmpty { warn("With `schema: 3`", "fail", found.differences, of: found) }
            return nil
        }
        if isFirst { warn(of: all, beyond: found) }
        if isFirst, !all.emptyData.isEmpty {
            noteOwnWords(
                "The fault hit only data that was empty before the case: \(all.emptyData.joined(separator: "; ").brief). "
                    + "To drill with old data, add a step that writes some to `provision`.")
        }
        guard !found.differences.isEmpty else {
            if !found.unseen.isEmpty {
                course.doubt = course.doubt ?? "not seen: \(found.unseen.summary)"
                noteOwnWords(found.advice)
            }
            guard found.isIncomplete else { return nil }
            throw DrillEnding.unproven(
                "what was read before the fault cannot be read now: \(found.unread.joined(separator: "; "))")
        }
        noteOwnWords(found.advice)
        if let doubt = learned.doubt, rules.skipRestart == nil {
            throw DrillEnding.unproven(
                "\(found.differences.summary); it is not known what changes by itself in this lab: \(doubt)")
        }
        if found.mayAllPass { host.noteExpiredWait(since: began) }
        return found.differences.summary
    }

    /// The data that has become less, as a hint at why a store takes no writes; nil if there is none.
    func lostData() async -> String? {
        guard let rules, rules.areEnforced, surveysData, let (before, _) = firstSurvey,
            let after = try? await (system as? any SurveyedSystem)?.survey(withData: true, after: before)
        else { return nil }
        let losses = compare(before, with: after, by: rules).differences.filter(\.hasShrunk)
        return losses.isEmpty ? nil : losses.summary
    }

    private func compare(_ before: LabSurvey, with after: LabSurvey, by rules: RecoveryRules)
        -> SurveyComparison
    {
        var history = history
        history.destroyed = rules.destroyed
        history.commands = (rules.faultCommands + (plan.isByHand ? [] : [plan.section.source])).joined(
            separator: "\n")
        return SurveyComparison(
            from: before, to: after, churn: learned.churn, allowing: rules.mayDiffer,
            baselines: rules.baselines,
            history: history)
    }

    /// Warns of new file times, and of what only `schema: 4` would count.
    private func warn(of all: SurveyComparison, beyond found: SurveyComparison) {
        if found.differences.isEmpty, !all.differences.isEmpty {
            warn("With `schema: 4`", "fail", all.differences, of: all)
        } else if found.differences.isEmpty, found.unseen.isEmpty, !all.unseen.isEmpty {
            warn("With `schema: 4`", "be unproven", all.unseen, of: all)
        }
        guard !all.foldersWithNewTimes.isEmpty else { return }
        let folders = all.foldersWithNewTimes.joined(separator: "; ").brief
        verdict.warn(
            "In case `\(plan.caseName)`, files came back with new times of modification: \(folders). "
                + "If a program reads those times, as a mail server does, restore them too.")
    }

    private func warn(
        _ when: String, _ result: String, _ findings: [SurveyComparison.Finding], of found: SurveyComparison
    ) {
        verdict.warn("\(when), case `\(plan.caseName)` would \(result): \(findings.summary). \(found.advice)")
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

extension SurveyComparison {
    fileprivate var advice: String {
        guard differences.isEmpty else {
            return "If the differences from before the fault are intended, add to the case: \(declaration)"
        }
        return (check.map { "To check what was not seen, add to the manifest: \($0). " } ?? "")
            + "If it may be lost, add to the case: \(declaration)"
    }
}

extension Verdict {
    fileprivate mutating func warn(_ sentence: String) { warnings = (warnings ?? []) + [sentence] }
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
