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
        let noFileTookEffect = plain.applied?.change?.appliesNothing == true
        if configuration.policy.badNightOfApplyMustPass, !noFileTookEffect {
            required += Verdict.ChangeVariant.allCases.map { ChangeCase(variant: $0) }
        }
        if configuration.policy.realBackupsMustPass {
            let drills = plain.countedVerdict?.change?.realBackupDrills ?? []
            required += drills.map { ChangeCase(afterDrill: $0) }
        }
        return required
    }

    /// Returns the earlier runs of `apply --after` that failed, or in which the user declared a loss of data.
    ///
    /// `apply --after` applies a change to data that a drill has restored.
    ///
    /// The result includes all such runs on the same base as this change, even those with different edits. Those edits
    /// may be an earlier version of this change, with the same bug.
    private func harmfulRunsOnRestoredData(in profile: String) -> [ProvenVerdict] {
        guard let base = profiles[profile]?.base else { return [] }
        var runs = verdicts.filter { verdict in
            let isOnThisBase = verdict.profile == profile && verdict.appliedTo == base
            let usedRestoredData = verdict.changeCase.afterDrill != nil
            return isOnThisBase && usedRestoredData
        }
        // `apply --bad-night` adds two variants: the change is applied twice, or is taken back. Ignore these variants
        // unless the policy requires them.
        if !configuration.policy.badNightOfApplyMustPass { runs.removeAll { $0.changeCase.variant != nil } }
        return runs.filter { verdict in
            let lossesDeclaredByUser = verdict.change?.mayDiffer ?? []
            return verdict.result == .failed || !lossesDeclaredByUser.isEmpty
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
        // The lab has not tested a file that had no effect there, so a person must approve that file.
        let untested = (verdict.change?.unappliedFiles ?? []).map { "\($0) could not be applied" }
        let jobs = leftoverJobs(after: verdict)
        let hasOldSchema = configuration.profiles[profile]?.version?.judgesChangesBySurvey == false
        guard hasOldSchema else { return (toApprove: untested + jobs, warnings: []) }
        // A manifest with `schema: 3` or lower has milder rules. A person must approve only if those files have
        // kept the change from passing.
        return (toApprove: verdict.lacksOnlyUnappliedParts ? untested : [], warnings: jobs)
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
    /// A drill can restore a real backup of production into the lab. With that setting, a change that touches the
    /// restored data must also be tested on it. A hint is given for each such test that the gate does not yet require.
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

    /// Returns a reason to refuse the change for each changed file that is completely untested.
    ///
    /// For example, the zone file of a DNS provider has no effect in the lab, so `drillctl apply` cannot test it. If no
    /// drill and no other check covers the class `dns`, that file is untested.
    func untestedFiles(after checks: [RequiredDrill], touches: [Classification.Touch]) -> [String] {
        var reasons: [String] = []
        for check in checks {
            let classesWithoutOtherTest = classesCoveredOnly(by: check, among: checks)
            let pathsWithoutEffect = unappliedPaths(of: check)
            for touch in touches where classesWithoutOtherTest.contains(touch.changeClass) {
                guard pathsWithoutEffect.contains(touch.path) else { continue }
                // "The gate Plan" in this message is a check that previews a change to DNS.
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

    /// Returns the paths of the changed files that had no effect when this check applied the change to the lab.
    private func unappliedPaths(of check: RequiredDrill) -> [String] {
        let pathsInVerdict = check.countedVerdict?.change?.unappliedFiles ?? []
        guard let profile = configuration.profiles[check.profile] else { return pathsInVerdict }
        // The caller needs paths from the top of the repository, such as `drills/prod/site.yml`. A path in the verdict
        // may start at the profile's folder instead, such as `site.yml`. So return both spellings.
        let pathsFromTop = pathsInVerdict.map { profile.materials.path($0) }
        return pathsInVerdict + pathsFromTop
    }
}

extension RequiredDrill {
    /// Whether a row of the map names this drill, with the same profile and section.
    fileprivate func isListed(in row: RecoveryMap.Row) -> Bool {
        profile == row.profile && drill == row.drill && section == row.section
    }

    /// The verdict that reports the change's effects, taken from the first case; nil if there is no usable one.
    ///
    /// If a change is applied in several ways, the first case is the ordinary `drillctl apply`.
    fileprivate var countedVerdict: ProvenVerdict? { cases.first?.countedVerdict }
}

extension RequiredDrill.Case {
    /// The verdict that reports the change's effects; nil if the case has any obstacle other than a missing approval.
    fileprivate var countedVerdict: ProvenVerdict? {
        obstacles.allSatisfy { $0.remedy == .approval } ? applied : nil
    }
}

extension Verdict.ChangeReport {
    /// The changed files that will reach production, but that had no effect in the lab.
    ///
    /// An object that the lab ignores, such as a NetworkPolicy, is listed like a file. An entry without a `reason` is a file that only people or drills read. Production does not get that file.
    fileprivate var unappliedFiles: [String] { notApplied.filter { $0.reason != nil }.map(\.path).distinct }
}
