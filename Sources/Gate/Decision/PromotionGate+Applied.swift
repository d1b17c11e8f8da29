import Basics
import DrillManifest
import Evidence
import Runbooks

/// Uses the results of `Apply` to find which other runs and approvals a change needs.
extension PromotionGate {
    /// Judges each required case of `Apply`, which is each way in which the change must be applied.
    ///
    /// The first case is always the plain one: an ordinary `drillctl apply`. Other cases apply the change to data that
    /// a drill has restored (`--after DRILL`), or in a bad-night variant.
    func casesOfApply(in profile: String, judgedBy judgeCase: (ChangeCase) -> RequiredDrill.Case)
        -> [RequiredDrill.Case]
    {
        let plain = judgeCase(.plain)
        let harmfulRuns = harmfulRunsOnRestoredData(in: profile)
        // Add the cases that the policy requires, and the cases that failed or lost data in an earlier run.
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

    /// Explains why a case must run again: its earlier run failed or lost data.
    private static func reasonToRepeat(_ harmful: ProvenVerdict) -> Obstacle {
        let result =
            harmful.result == .failed
            ? "failed on this base: \(harmful.reason)" : "declared a loss on this base"
        return .drill("it is required, since run \(harmful.run) \(result)")
    }

    /// Lists the extra cases of `Apply` that the policy requires: bad nights, and runs on real backups.
    ///
    /// - Parameter plain: The result of the ordinary `Apply`. It says which data the change touches.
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

    /// Returns the earlier runs that applied a change to restored data (`apply --after`), and failed or lost data.
    ///
    /// A run counts if it started from the same base as this change, even if it applied different edits. Those edits
    /// may be an earlier version of this change, with the same bug.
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

    /// Records what a person must approve in a case, and blocks the case until that is approved.
    func addingApprovals(to drillCase: RequiredDrill.Case, in profile: String) -> RequiredDrill.Case {
        guard let verdict = drillCase.countedVerdict, let change = verdict.change else { return drillCase }
        var result = drillCase
        result.toApprove = Self.allowedLosses(in: change, afterDrill: drillCase.changeCase.afterDrill)
        // Every case applies the same files. To report each file only once, look only at the ordinary `apply`.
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

    /// Describes each loss that the user allowed with `--may-differ`, for a person to approve.
    ///
    /// - Parameter afterDrill: The drill given to `--after`; nil without that option.
    private static func allowedLosses(in change: Verdict.ChangeReport, afterDrill: String?) -> [String] {
        // A person approves this exact text. `--after DRILL` may use a real backup, so the text includes the drill.
        // Then approving a loss of sample data does not also approve a loss of real data.
        let suffix = afterDrill.map { " after \($0)" } ?? ""
        return change.mayDiffer.sorted().map { "`\($0)` may be lost or changed\(suffix)" }
    }

    /// Sorts two kinds of problem of an `Apply` run into those that need approval and those that are only warnings.
    ///
    /// The problems are changed files that had no effect in the lab, and scheduled jobs that still run although the
    /// change has deleted their playbook task.
    private func unappliedFilesAndLeftoverJobs(of verdict: ProvenVerdict, in profile: String) -> (
        toApprove: [String], warnings: [String]
    ) {
        let files = (verdict.change?.unappliedFiles ?? []).map { "\($0) could not be applied" }
        let jobs = leftoverJobs(after: verdict)
        let hasOldSchema = configuration.profiles[profile]?.version?.judgesChangesBySurvey == false
        guard hasOldSchema else { return (toApprove: files + jobs, warnings: []) }
        // A manifest with `schema: 3` or lower has milder rules. Leftover jobs are only warnings. The files need
        // approval only if the entire change had no effect in the lab.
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

    /// Returns the newest passed drill with the same profile and provider as `applied`.
    ///
    /// The drill must have used the current files.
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

    /// Returns hints that suggest the policy setting `realBackupsMustPass`.
    ///
    /// A hint is given if the change touches data that a drill restores from a real backup of production, but the gate
    /// does not require `Apply` on that restored data.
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

    /// Finds and judges the drills that restore the data touched by the change.
    ///
    /// For example, a change to a database requires that database's restore drill. Drills in `required` are left out.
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

    /// Returns the change classes that only this check covers in its profile.
    private func classesCoveredOnly(
        by check: RequiredDrill, among checks: [RequiredDrill]
    ) -> Set<ChangeClass> {
        let otherChecks = checks.filter { $0.profile == check.profile && $0.drill != check.drill }
        let drillRows = configuration.map.rows.filter { $0.profile == check.profile }
        let coveredElsewhere = otherChecks.flatMap(\.classes) + drillRows.flatMap(\.changeClasses)
        return Set(check.classes).subtracting(coveredElsewhere)
    }

    /// Returns the paths of the changed files that had no effect in the lab of a check.
    ///
    /// Each file is returned in two forms, such as `site.yml` and `drills/prod/site.yml`. The verdict may use the short
    /// form, but the caller compares with git's diff, which uses the long form.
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

    /// The accepted verdict of this check's first case, which for `Apply` is the ordinary run; nil if there is none.
    ///
    /// A verdict that only waits for a person's approval is returned too.
    fileprivate var countedVerdict: ProvenVerdict? { cases.first?.countedVerdict }
}

extension RequiredDrill.Case {
    /// The case's verdict of `Apply` or `Plan`, if the gate accepts it or it only waits for a person's approval.
    fileprivate var countedVerdict: ProvenVerdict? {
        obstacles.allSatisfy { $0.remedy == .approval } ? applied : nil
    }
}

extension Verdict.ChangeReport {
    /// The changed files that will reach production, but that had no effect in the lab.
    ///
    /// An entry without a `reason` is a file that only people or drills read. Production does not get that file.
    fileprivate var unappliedFiles: [String] { notApplied.filter { $0.reason != nil }.map(\.path) }
}
