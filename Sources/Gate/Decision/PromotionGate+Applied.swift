import Basics
import DrillManifest
import Evidence
import Runbooks

/// The requirements that follow from the verdict of `Apply`, in addition to the requirements of the rules.
extension PromotionGate {
    /// Judges each required case of `Apply`; the first is the plain case, which has no `--after` and no bad night.
    func casesOfApply(in profile: String, judgedBy judgeCase: (ChangeCase) -> RequiredDrill.Case)
        -> [RequiredDrill.Case]
    {
        let plain = judgeCase(.plain)
        let harmfulRuns = harmfulRunsOnRestoredData(in: profile)
        let otherCases = casesRequiredByPolicy(after: plain) + harmfulRuns.map(\.changeCase)
        var cases = [plain]
        for changeCase in otherCases.distinct {
            var drillCase = judgeCase(changeCase)
            // An earlier run of this case failed or lost data, and the current files have not run it yet.
            // The user may not expect this case, so an extra message says why it is required.
            if drillCase.applied == nil, let harm = harmfulRuns.last(where: { $0.changeCase == changeCase }) {
                let result =
                    harm.result == .failed
                    ? "failed on this base: \(harm.reason)" : "declared a loss on this base"
                drillCase.obstacles.append(.drill("it is required, since run \(harm.run) \(result)"))
            }
            cases.append(drillCase)
        }
        return cases
    }

    /// Lists the extra cases of `Apply` that the policy requires: bad-night variants, and runs on data from real backups.
    ///
    /// - Parameter plain: The judged case without `--after` and without a bad night. Its verdict says which data was
    ///   touched.
    private func casesRequiredByPolicy(after plain: RequiredDrill.Case) -> [ChangeCase] {
        var required: [ChangeCase] = []
        // If no changed file could take effect in the lab, a bad night has nothing to test.
        if configuration.policy.badNightOfApplyMustPass, plain.applied?.cause != .notApplied {
            required += Verdict.ChangeVariant.allCases.map { ChangeCase(variant: $0) }
        }
        if configuration.policy.realBackupsMustPass {
            let drills = plain.countedVerdict?.change?.realBackupDrills ?? []
            required += drills.map { ChangeCase(afterDrill: $0) }
        }
        return required
    }

    /// Returns the runs of `apply --after` on this base that failed, or that allowed a loss with `--may-differ`.
    ///
    /// `--after` applies a change to data that a drill has restored. Runs of any change are included, also of an earlier
    /// version of this change. The gate cannot know whether a later edit has fixed the problem. So the current files
    /// must pass the same case.
    private func harmfulRunsOnRestoredData(in profile: String) -> [ProvenVerdict] {
        guard let base = profiles[profile]?.base else { return [] }
        return verdicts.filter { verdict in
            let isOnThisBase = verdict.profile == profile && verdict.appliedTo == base
            let usedRestoredData = verdict.changeCase.afterDrill != nil
            let isPlainOrRequiredVariant =
                verdict.changeCase.variant == nil || configuration.policy.badNightOfApplyMustPass
            let isHarmful = verdict.result == .failed || verdict.change?.mayDiffer.isEmpty == false
            return isOnThisBase && usedRestoredData && isPlainOrRequiredVariant && isHarmful
        }
    }

    /// Adds to a case the results of `Apply` that a person must approve.
    ///
    /// These are losses that `--may-differ` allowed, and changed files that had no effect in the lab. They also include
    /// scheduled jobs that still run, although a newly built lab would not have them.
    func addingApprovals(to drillCase: RequiredDrill.Case, in profile: String) -> RequiredDrill.Case {
        guard let verdict = drillCase.countedVerdict, let change = verdict.change else { return drillCase }
        var result = drillCase
        // With `--after DRILL`, the lost data may come from a real backup. The text to approve then names that drill, so
        // that an approval for the lab's sample data does not cover real data.
        let afterDrill = drillCase.changeCase.afterDrill.map { " after \($0)" } ?? ""
        result.toApprove = change.mayDiffer.sorted().map { "`\($0)` may be lost or changed\(afterDrill)" }
        // All cases apply the same files, so unapplied files and leftover jobs are reported only for the first case.
        if drillCase.changeCase == .plain {
            // A manifest with a `schema` below 4 keeps the milder rules of its release. Leftover jobs are then only
            // warnings, and unapplied files need an approval only if no file at all took effect.
            let isStrict = configuration.profiles[profile]?.version?.judgesChangesBySurvey != false
            if isStrict || verdict.cause == .notApplied {
                result.toApprove += change.unappliedFiles.map { "\($0) could not be applied" }
            }
            if isStrict {
                result.toApprove += leftoverJobs(after: verdict)
            } else {
                result.warnings += leftoverJobs(after: verdict)
            }
        }
        if !result.toApprove.isEmpty, !isOutcomeApproved {
            let message = "a person has to approve this: \(result.toApprove.joined(separator: "; "))"
            result.obstacles.append(Obstacle(message: message, remedy: .approval))
        }
        return result
    }

    /// Reports the scheduled jobs that still run after `Apply`, but that a newly built lab does not have.
    ///
    /// Deleting a task from a playbook does not remove the task's cron job from a running machine. So the lab of `Apply`
    /// keeps the job. A drill's lab is built from scratch, and lacks the job. This function compares the two labs.
    private func leftoverJobs(after applied: ProvenVerdict) -> [String] {
        let currentMaterials = configuration.map.rows.filter { $0.profile == applied.profile }.map(materials)
        let newestDrill = verdicts.last { verdict in
            let isPassedDrill = verdict.isOfDrill && verdict.result == .passed
            let isUpToDate = verdict.materials.map(currentMaterials.contains) == true
            return isPassedDrill && isUpToDate && verdict.provider == applied.provider
                && verdict.isReliable(requiringSignature: requiresSignature)
        }
        guard let jobsOfNewLab = newestDrill?.scheduledJobs, let runningJobs = applied.scheduledJobs else {
            return []
        }
        let extraJobs = runningJobs.filter { label, count in count > jobsOfNewLab[label, default: 0] }
        return extraJobs.keys.sorted().map { label in
            "a job of `\(label)` still runs after the change, but a new machine no longer gets it"
        }
    }

    /// Returns hints that suggest `realBackupsMustPass` for the policy.
    ///
    /// There is a hint if the change touches data that a drill restores from real backups, but no required case applies
    /// the change to that restored data.
    func untriedRealBackups(in checks: [RequiredDrill]) -> [String] {
        var notes: [String] = []
        for check in checks {
            let requiredDrills = check.cases.map(\.changeCase.afterDrill)
            for drill in check.countedVerdict?.change?.realBackupDrills ?? []
            where !requiredDrills.contains(drill) {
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
        func isAlreadyRequired(_ row: RecoveryMap.Row) -> Bool {
            required.contains {
                $0.profile == row.profile && $0.drill == row.drill && $0.section == row.section
            }
        }
        var drills: [RequiredDrill] = []
        for check in checks {
            let touchedDataByDrill = check.countedVerdict?.change?.restoringDrills ?? [:]
            for row in configuration.map.rows where row.profile == check.profile {
                guard let touchedData = touchedDataByDrill[row.drill], !isAlreadyRequired(row) else {
                    continue
                }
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

    /// Returns the change classes that only this check covers: in the same profile, no drill and no other check does.
    private func classesCoveredOnly(by check: RequiredDrill, among checks: [RequiredDrill]) -> Set<
        ChangeClass
    > {
        let otherChecks = checks.filter { $0.profile == check.profile && $0.drill != check.drill }
        let rows = configuration.map.rows.filter { $0.profile == check.profile }
        return Set(check.classes).subtracting(otherChecks.flatMap(\.classes)).subtracting(
            rows.flatMap(\.changeClasses))
    }

    /// Returns the changed files that had no effect in the lab of a check.
    ///
    /// Each file is listed twice, so that either spelling matches: as the verdict names it, and with the profile's root
    /// folder before it.
    private func unappliedPaths(of check: RequiredDrill) -> [String] {
        let files = check.countedVerdict?.change?.unappliedFiles ?? []
        guard let materials = configuration.profiles[check.profile]?.materials else { return files }
        return files + files.map { materials.path($0) }
    }
}

extension RequiredDrill {
    /// The verdict of the check's first case (no `--after`, no bad night); nil if it lacks more than a person's approval.
    fileprivate var countedVerdict: ProvenVerdict? { cases.first?.countedVerdict }
}

extension RequiredDrill.Case {
    /// The case's verdict of `Apply` or `Plan`; nil if the case lacks more than a person's approval.
    fileprivate var countedVerdict: ProvenVerdict? {
        obstacles.allSatisfy { $0.remedy == .approval } ? applied : nil
    }
}

extension Verdict.ChangeReport {
    /// The changed files that will reach production, but that had no effect in the lab.
    fileprivate var unappliedFiles: [String] { notApplied.filter { $0.reason != nil }.map(\.path) }
}
