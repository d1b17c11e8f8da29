import Basics
import DrillManifest
import Evidence
import Runbooks

/// Uses the results of `Apply` to find which other runs and approvals a change needs.
extension PromotionGate {
    /// Judges each way in which the change must be applied; the first case is always the plain one.
    func casesOfApply(in profile: String, judgedBy judgeCase: (ChangeCase) -> RequiredRun.Case)
        -> [RequiredRun.Case]
    {
        var plain = judgeCase(.plain)
        if plain.obstacles.isEmpty, let obstacle = lackOfChecks(in: plain.applied) {
            plain.obstacles = [obstacle]
        }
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

    /// The variants run no job on the changed code, so under their policy the plain case must have run each.
    private func lackOfChecks(in verdict: ProvenVerdict?) -> Obstacle? {
        guard configuration.policy.badNightOfApplyMustPass, let verdict, let apps = verdict.change?.onlyApps
        else { return nil }
        return .drill(
            "run \(verdict.run) has checked only \(apps.inWords), but `badNightMustPass` asks for the reboot and all jobs"
        )
    }

    private static func reasonToRepeat(_ harmful: ProvenVerdict) -> Obstacle {
        let result =
            harmful.result == .failed
            ? "failed on this base: \(harmful.reason)" : "declared a loss on this base"
        return .drill("it is required, since run \(harmful.run) \(result)")
    }

    private func casesRequiredByPolicy(after plain: RequiredRun.Case) -> [ChangeCase] {
        guard plain.applied?.change?.changesNothing != true else { return [] }
        var required: [ChangeCase] = []
        // If no changed file could take effect in the lab, a bad night has nothing to test.
        let noFileTookEffect = plain.applied?.change?.appliesNothing == true
        if configuration.policy.badNightOfApplyMustPass, !noFileTookEffect {
            required += Verdict.ChangeVariant.allCases.map { ChangeCase(variant: $0) }
        }
        if configuration.policy.realBackupsMustPass || plain.applied?.lacksOnlyOldData == true {
            let drills = plain.countedVerdict?.change?.realBackupDrills ?? []
            required += drills.map { ChangeCase(afterDrill: $0) }
        }
        return required
    }

    /// Returns the earlier runs of `apply --after` that failed, or in which the user declared a loss of data.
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
        if !configuration.policy.badNightOfApplyMustPass { runs.removeAll { $0.changeCase.variant != nil } }
        return runs.filter { verdict in
            let lossesDeclaredByUser = verdict.change?.mayDiffer ?? []
            return verdict.result == .failed || !lossesDeclaredByUser.isEmpty
        }
    }

    /// Records what a person must approve in a case, and blocks the case until that is approved.
    func addingApprovals(to drillCase: RequiredRun.Case) -> RequiredRun.Case {
        var result = drillCase
        result.toApprove += effectsToApprove(in: drillCase)
        if !result.toApprove.isEmpty, !isOutcomeApproved {
            let message = "a person has to approve this: \(result.toApprove.joined(separator: "; "))"
            result.obstacles.append(Obstacle(message: message, remedy: .approval))
        }
        return result
    }

    private func effectsToApprove(in drillCase: RequiredRun.Case) -> [String] {
        guard let verdict = drillCase.countedVerdict, let change = verdict.change else { return [] }
        let losses = Self.allowedLosses(in: change, afterDrill: drillCase.changeCase.afterDrill)
        // Every case applies the same files. To report each file only once, look only at the ordinary `apply`.
        guard drillCase.changeCase == .plain else { return losses }
        // The lab has not tested a file that had no effect there.
        let unapplied = change.unappliedFiles.map { "\($0) could not be applied" }
        let archived = (change.images ?? []).filter(\.isFromArchive).map {
            "the image \($0.name) (\($0.after)) came from an archive, and was not built from these files"
        }
        return losses + unapplied + leftoverJobs(after: verdict) + archived
    }

    private static func allowedLosses(in change: Verdict.ChangeReport, afterDrill: String?) -> [String] {
        // A person approves this exact text. `--after DRILL` may use a real backup, so the text includes the drill.
        // Then approving a loss of sample data does not also approve a loss of real data.
        let suffix = afterDrill.map { " after \($0)" } ?? ""
        return change.mayDiffer.sorted().map { "`\($0)` may be lost or changed\(suffix)" }
    }

    /// Deleting a task from a playbook does not remove the task's cron job from a running machine.
    ///
    /// So the lab of `Apply` keeps the job, while a drill's lab is built from scratch and lacks it.
    private func leftoverJobs(after applied: ProvenVerdict) -> [String] {
        guard let jobsOfNewLab = newestPassedDrill(comparableTo: applied)?.scheduledJobs,
            let runningJobs = applied.scheduledJobs
        else { return [] }
        let extraJobs = runningJobs.filter { label, count in count > jobsOfNewLab[label, default: 0] }
        return extraJobs.keys.sorted().map { label in
            "a job of `\(label)` still runs after the change, but a new machine no longer gets it"
        }
    }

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

    func untriedRealBackups(in checks: [RequiredRun]) -> [String] {
        var notes: [String] = []
        for check in checks {
            let drillsRestoringTouchedData = check.countedVerdict?.change?.realBackupDrills ?? []
            let drillsWithRequiredCase = check.cases.compactMap(\.changeCase.afterDrill)
            for drill in drillsRestoringTouchedData where !drillsWithRequiredCase.contains(drill) {
                notes.append(
                    "the change touches data that \(drill) restores from real backups; to have it tried on them, "
                        + "remove `realBackupsMustPass: false` from \(GateConfiguration.policyFile)")
            }
        }
        return notes
    }

    /// The profiles whose `Apply` has shown that their labs are as they were, so that no drill could differ.
    func unchangedProfiles(by checks: [RequiredRun], in classification: Classification) -> Set<String> {
        guard !classification.hasSharedFile else { return [] }
        let unchanged = checks.filter { check in
            guard check.isApply, let change = check.countedVerdict?.change else { return false }
            return change.changesNothing == true || change.isOnlyForOtherLabs
        }
        return Set(unchanged.map(\.profile))
    }

    /// Those of the required drills whose data a release of an app has not touched.
    func sparedDrills(
        among drills: [RequiredRun], after checks: [RequiredRun], in classification: Classification
    ) -> [RequiredRun] {
        guard !classification.hasSharedFile, classification.classes.allSatisfy(\.canBeApplied) else {
            return []
        }
        let releases = checks.compactMap { AppRelease($0, changing: classification.touches.map(\.path)) }
        return drills.filter { drill in
            releases.contains { $0.spares(drill, whoseSectionRuns: sectionCommands(drill)) }
        }
    }

    /// Finds and judges the drills that restore the data touched by the change.
    func restoringDrills(after checks: [RequiredRun], besides required: [RequiredRun]) -> [RequiredRun] {
        var drills: [RequiredRun] = []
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
    func untestedFiles(after checks: [RequiredRun], touches: [Classification.Touch]) -> [String] {
        var reasons: [String] = []
        for check in checks {
            let classesWithoutOtherTest = classesCoveredOnly(by: check, among: checks)
            let pathsWithoutEffect = Set(unappliedPaths(of: check))
            for touch in touches where classesWithoutOtherTest.contains(touch.changeClass) {
                guard pathsWithoutEffect.contains(touch.path) else { continue }
                reasons.append(
                    "\(touch.path) did not take effect in the lab, and class \(touch.changeClass) has no drill in "
                        + "\(GateConfiguration.mapFile); for DNS at a provider, require the gate Plan (docs/reference/plan.md)"
                )
            }
        }
        return reasons.distinct
    }

    private func classesCoveredOnly(
        by check: RequiredRun, among checks: [RequiredRun]
    ) -> Set<ChangeClass> {
        let otherChecks = checks.filter { $0.profile == check.profile && $0.drill != check.drill }
        let drillRows = configuration.map.rows.filter { $0.profile == check.profile }
        let coveredElsewhere = otherChecks.flatMap(\.classes) + drillRows.flatMap(\.changeClasses)
        return Set(check.classes).subtracting(coveredElsewhere)
    }

    private func unappliedPaths(of check: RequiredRun) -> [String] {
        let pathsInVerdict = check.countedVerdict?.change?.unappliedFiles ?? []
        guard let profile = configuration.profiles[check.profile] else { return pathsInVerdict }
        // The caller needs paths from the top of the repository, such as `drills/prod/site.yml`. A path in the verdict
        // may start at the profile's folder instead, such as `site.yml`. So return both spellings.
        let pathsFromTop = pathsInVerdict.map { profile.materials.path($0) }
        return pathsInVerdict + pathsFromTop
    }
}

extension Classification {
    /// Whether a changed file belongs to no profile, so that `Apply` has not looked at it.
    fileprivate var hasSharedFile: Bool { classes.contains(where: sharedFileTouches) }
}

extension RequiredRun {
    func isSame(as other: RequiredRun) -> Bool {
        profile == other.profile && drill == other.drill && section == other.section
    }

    fileprivate func isListed(in row: RecoveryMap.Row) -> Bool {
        profile == row.profile && drill == row.drill && section == row.section
    }

    /// If a change is applied in several ways, the first case is the ordinary `drillctl apply`.
    var countedVerdict: ProvenVerdict? { cases.first?.countedVerdict }
}

extension RequiredRun.Case {
    /// The verdict that reports the change's effects; nil if the case has any obstacle other than a missing approval.
    fileprivate var countedVerdict: ProvenVerdict? {
        obstacles.allSatisfy { $0.remedy == .approval } ? applied : nil
    }
}

extension Verdict.ChangeReport {
    /// The changed files that will reach production, but that had no effect in the lab.
    ///
    /// An object that the lab ignores, such as a NetworkPolicy, is listed like a file. An entry without a `reason` is a
    /// file that only people or drills read.
    fileprivate var unappliedFiles: [String] { notApplied.filter { $0.reason != nil }.map(\.path).distinct }
}
