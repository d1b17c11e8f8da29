import Basics
import DrillManifest
import Evidence
import Runbooks

/// Finds the further runs and approvals that a change needs because of what it did when it was applied to a lab.
extension PromotionGate {
    /// Judges each required case of `Apply`; the first is the plain case, which has no `--after` and no bad night.
    ///
    /// Another case is required if the policy asks for it, or if an earlier run of that case failed or lost data.
    func casesOfApply(in profile: String, judgedBy judgeCase: (ChangeCase) -> RequiredDrill.Case)
        -> [RequiredDrill.Case]
    {
        let plain = judgeCase(.plain)
        let harmfulRuns = harmfulRunsOnRestoredData(in: profile)
        let otherCases = casesRequiredByPolicy(after: plain) + harmfulRuns.map(\.changeCase)
        var cases = [plain]
        for changeCase in otherCases.distinct {
            var judged = judgeCase(changeCase)
            let hasRunWithCurrentFiles = judged.applied != nil
            let lastHarmfulRun = harmfulRuns.last { $0.changeCase == changeCase }
            if !hasRunWithCurrentFiles, let lastHarmfulRun {
                judged.obstacles.append(Self.reasonToRepeat(lastHarmfulRun))
            }
            cases.append(judged)
        }
        return cases
    }

    /// Returns an obstacle which tells the user that a case is required because this earlier run failed or lost data.
    private static func reasonToRepeat(_ harmful: ProvenVerdict) -> Obstacle {
        let result =
            harmful.result == .failed
            ? "failed on this base: \(harmful.reason)" : "declared a loss on this base"
        return .drill("it is required, since run \(harmful.run) \(result)")
    }

    /// Lists the extra cases of `Apply` that the policy requires: bad-night variants, and runs on data from real backups.
    ///
    /// - Parameter plain: The judged case without `--after` and without a bad night. Its verdict says which data was
    ///   touched.
    private func casesRequiredByPolicy(after plain: RequiredDrill.Case) -> [ChangeCase] {
        var required: [ChangeCase] = []
        // If no changed file could take effect in the lab, a bad night has nothing to test.
        let noFileTookEffect = plain.applied?.cause == .notApplied
        if configuration.policy.badNightOfApplyMustPass, !noFileTookEffect {
            required += Verdict.ChangeVariant.allCases.map { ChangeCase(variant: $0) }
        }
        if configuration.policy.realBackupsMustPass {
            let drills = plain.countedVerdict?.change?.realBackupDrills ?? []
            required += drills.map { ChangeCase(afterDrill: $0) }
        }
        return required
    }

    /// Returns the runs on this base that applied a change to restored data (`apply --after`), and failed or lost data.
    ///
    /// It does not matter which change a run applied. It may be an earlier version of this change, and the gate cannot
    /// know whether a later edit has fixed the problem.
    private func harmfulRunsOnRestoredData(in profile: String) -> [ProvenVerdict] {
        guard let base = profiles[profile]?.base else { return [] }
        var runs = verdicts.filter { verdict in
            let isOnThisBase = verdict.profile == profile && verdict.appliedTo == base
            let usedRestoredData = verdict.changeCase.afterDrill != nil
            return isOnThisBase && usedRestoredData
        }
        // Runs of a bad night matter only if the policy requires them.
        if !configuration.policy.badNightOfApplyMustPass { runs.removeAll { $0.changeCase.variant != nil } }
        return runs.filter { verdict in
            let allowedLosses = verdict.change?.mayDiffer ?? []
            return verdict.result == .failed || !allowedLosses.isEmpty
        }
    }

    /// Adds to a case the results of `Apply` that a person must approve, and an obstacle until they are approved.
    func addingApprovals(to drillCase: RequiredDrill.Case, in profile: String) -> RequiredDrill.Case {
        guard let verdict = drillCase.countedVerdict, let change = verdict.change else { return drillCase }
        var result = drillCase
        result.toApprove = Self.allowedLosses(in: change, afterDrill: drillCase.changeCase.afterDrill)
        // All cases apply the same files, so only the plain case (no `--after`, no bad night) reports on those files.
        if drillCase.changeCase == .plain {
            let gaps = unappliedFilesAndLeftoverJobs(of: verdict, in: profile)
            result.toApprove += gaps.toApprove
            result.warnings += gaps.warnings
        }
        if !result.toApprove.isEmpty, !isOutcomeApproved {
            let message = "a person has to approve this: \(result.toApprove.joined(separator: "; "))"
            result.obstacles.append(Obstacle(message: message, remedy: .approval))
        }
        return result
    }

    /// Describes each loss that the user allowed with `--may-differ`, as a text for a person to approve.
    ///
    /// - Parameter afterDrill: The drill that restored the lab's data before the change was applied, if any. The text
    ///   names it, so that an approval for the lab's sample data does not cover data from a real backup.
    private static func allowedLosses(in change: Verdict.ChangeReport, afterDrill: String?) -> [String] {
        let suffix = afterDrill.map { " after \($0)" } ?? ""
        return change.mayDiffer.sorted().map { "`\($0)` may be lost or changed\(suffix)" }
    }

    /// Describes the changed files that had no effect in the lab, and the scheduled jobs that the change left behind.
    ///
    /// Normally, a person must approve both. A manifest with a `schema` below 4 has milder rules: the jobs are only
    /// warnings, and the files need an approval only if no file at all took effect.
    private func unappliedFilesAndLeftoverJobs(of verdict: ProvenVerdict, in profile: String) -> (
        toApprove: [String], warnings: [String]
    ) {
        let files = (verdict.change?.unappliedFiles ?? []).map { "\($0) could not be applied" }
        let jobs = leftoverJobs(after: verdict)
        let hasMilderRules = configuration.profiles[profile]?.version?.judgesChangesBySurvey == false
        guard hasMilderRules else { return (toApprove: files + jobs, warnings: []) }
        let noFileTookEffect = verdict.cause == .notApplied
        return (toApprove: noFileTookEffect ? files : [], warnings: jobs)
    }

    /// Reports the scheduled jobs that still run after `Apply`, but that a newly built lab does not have.
    ///
    /// Deleting a task from a playbook does not remove the task's cron job from a running machine. So the lab of `Apply`
    /// keeps the job. A drill's lab is built from scratch, and lacks the job. This function compares the two labs.
    private func leftoverJobs(after applied: ProvenVerdict) -> [String] {
        guard let jobsOfNewLab = newestPassedDrill(comparableTo: applied)?.scheduledJobs,
            let runningJobs = applied.scheduledJobs
        else { return [] }
        let extraJobs = runningJobs.filter { label, count in count > jobsOfNewLab[label, default: 0] }
        return extraJobs.keys.sorted().map { label in
            "a job of `\(label)` still runs after the change, but a new machine no longer gets it"
        }
    }

    /// Returns the newest reliable pass of a drill with the current files of a verdict's profile, on the same provider.
    private func newestPassedDrill(comparableTo applied: ProvenVerdict) -> ProvenVerdict? {
        let rowsOfProfile = configuration.map.rows.filter { $0.profile == applied.profile }
        let currentInputsOfEachDrill = rowsOfProfile.map(materials)
        return verdicts.last { verdict in
            guard verdict.isOfDrill, verdict.result == .passed, let inputs = verdict.materials else {
                return false
            }
            return currentInputsOfEachDrill.contains(inputs) && verdict.provider == applied.provider
                && verdict.isReliable(requiringSignature: requiresSignature)
        }
    }

    /// Returns hints that suggest `realBackupsMustPass` for the policy.
    ///
    /// There is a hint if the change touches data that a drill restores from real backups, but no required case applies
    /// the change to that restored data.
    func untriedRealBackups(in checks: [RequiredDrill]) -> [String] {
        var notes: [String] = []
        for check in checks {
            let drillsRestoringTouchedData = check.countedVerdict?.change?.realBackupDrills ?? []
            let drillsWithRequiredCase = check.cases.compactMap(\.changeCase.afterDrill)
            for drill in drillsRestoringTouchedData where !drillsWithRequiredCase.contains(drill) {
                notes.append(
                    "the change touches data that \(drill) restores from real backups; to have it tried on them, "
                        + "add `realBackupsMustPass: true` to \(GateConfiguration.policyFile)")
            }
        }
        return notes
    }

    /// Finds and judges the extra drills that are required because the applied change has touched data.
    ///
    /// For example, a change that alters a database requires the drill that restores this database. Drills that are
    /// already in `required` are left out.
    func restoringDrills(after checks: [RequiredDrill], besides required: [RequiredDrill]) -> [RequiredDrill]
    {
        var drills: [RequiredDrill] = []
        for check in checks {
            let touchedDataByDrill = check.countedVerdict?.change?.restoringDrills ?? [:]
            for row in configuration.map.rows where row.profile == check.profile {
                guard let touchedData = touchedDataByDrill[row.drill] else { continue }
                let isAlreadyRequired = required.contains { $0.isListed(in: row) }
                if isAlreadyRequired { continue }
                var drill = state(of: row, for: check.classes)
                drill.touchedData = touchedData
                drills.append(drill)
            }
        }
        return drills
    }

    /// Returns a reason to refuse the change for each changed file that nothing has tested.
    ///
    /// Such a file had no effect in the lab, and its class has no drill and no other check. An example is the zone file
    /// of a DNS provider, if `Apply` is the only check for the class `dns`.
    func untestedFiles(after checks: [RequiredDrill], touches: [Classification.Touch]) -> [String] {
        var reasons: [String] = []
        for check in checks {
            let classes = classesCoveredOnly(by: check, among: checks)
            let paths = unappliedPaths(of: check)
            for touch in touches where classes.contains(touch.changeClass) && paths.contains(touch.path) {
                reasons.append(
                    "\(touch.path) did not take effect in the lab, and class \(touch.changeClass) has no drill in "
                        + "\(GateConfiguration.mapFile); for DNS at a provider, require the gate Plan (docs/plan.md)"
                )
            }
        }
        return reasons.distinct
    }

    /// Returns the change classes of a check for which its profile has no drill and no other check.
    private func classesCoveredOnly(by check: RequiredDrill, among checks: [RequiredDrill]) -> Set<
        ChangeClass
    > {
        let otherChecks = checks.filter { $0.profile == check.profile && $0.drill != check.drill }
        let drillRows = configuration.map.rows.filter { $0.profile == check.profile }
        let coveredElsewhere = otherChecks.flatMap(\.classes) + drillRows.flatMap(\.changeClasses)
        return Set(check.classes).subtracting(coveredElsewhere)
    }

    /// Returns the paths of the changed files that had no effect in the lab of a check.
    ///
    /// A verdict may name a file relative to the profile's root folder, but the diff names it relative to the project.
    /// So each path is returned twice: without that folder, and with it.
    private func unappliedPaths(of check: RequiredDrill) -> [String] {
        let files = check.countedVerdict?.change?.unappliedFiles ?? []
        guard let materials = configuration.profiles[check.profile]?.materials else { return files }
        return files + files.map { materials.path($0) }
    }
}

extension RequiredDrill {
    /// Whether a row of the map names this drill, with the same profile and section.
    fileprivate func isListed(in row: RecoveryMap.Row) -> Bool {
        profile == row.profile && drill == row.drill && section == row.section
    }

    /// The verdict that counts for the check's first case, which has no `--after` and no bad night; nil if none counts.
    ///
    /// A verdict that only waits for a person's approval already counts here.
    fileprivate var countedVerdict: ProvenVerdict? { cases.first?.countedVerdict }
}

extension RequiredDrill.Case {
    /// The verdict of `Apply` or `Plan` that counts for the case; nil if none counts.
    ///
    /// A verdict that only waits for a person's approval already counts here.
    fileprivate var countedVerdict: ProvenVerdict? {
        obstacles.allSatisfy { $0.remedy == .approval } ? applied : nil
    }
}

extension Verdict.ChangeReport {
    /// The changed files that will reach production, but that had no effect in the lab.
    fileprivate var unappliedFiles: [String] { notApplied.filter { $0.reason != nil }.map(\.path) }
}
