import Basics
import DrillManifest
import Evidence
import Runbooks

/// The requirements that follow from the verdict of `Apply`, in addition to the requirements of the rules.
extension PromotionGate {
    /// Judges each required case of `Apply`, beginning with the plain case.
    func casesOfApply(in profile: String, judgedBy judgeCase: (ChangeCase) -> RequiredDrill.Case)
        -> [RequiredDrill.Case]
    {
        let plain = judgeCase(.plain)
        let harmfulRuns = harmfulRunsOnRestoredData(in: profile)
        let otherCases = casesRequiredByPolicy(after: plain) + harmfulRuns.map(\.changeCase)
        var cases = [plain]
        for changeCase in otherCases.distinct {
            var drillCase = judgeCase(changeCase)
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

    /// Lists the cases of `Apply` that the policy adds to the plain case: bad-night variants and real backups.
    private func casesRequiredByPolicy(after plain: RequiredDrill.Case) -> [ChangeCase] {
        var required: [ChangeCase] = []
        if configuration.policy.badNightOfApplyMustPass, plain.applied?.cause != .notApplied {
            required += Verdict.ChangeVariant.allCases.map { ChangeCase(variant: $0) }
        }
        if configuration.policy.realBackupsMustPass {
            let drills = plain.countedVerdict?.change?.realBackupDrills ?? []
            required += drills.map { ChangeCase(afterDrill: $0) }
        }
        return required
    }

    /// Returns the runs of `apply --after` on this base that failed or declared a loss, for any change.
    ///
    /// The gate cannot know whether a later edit fixed the problem. So the current files must pass the same case.
    private func harmfulRunsOnRestoredData(in profile: String) -> [ProvenVerdict] {
        guard let base = profiles[profile]?.base else { return [] }
        return verdicts.filter { verdict in
            let isOnThisBase = verdict.profile == profile && verdict.appliedTo == base
            let usedRestoredData = verdict.changeCase.afterDrill != nil
            let isRelevant = verdict.changeCase.variant == nil || configuration.policy.badNightOfApplyMustPass
            let isHarmful = verdict.result == .failed || verdict.change?.mayDiffer.isEmpty == false
            return isOnThisBase && usedRestoredData && isRelevant && isHarmful
        }
    }

    /// Adds to a case the results that a person must approve: declared losses, unapplied files and leftover jobs.
    func addingApprovals(to drillCase: RequiredDrill.Case, in profile: String) -> RequiredDrill.Case {
        guard let verdict = drillCase.countedVerdict, let change = verdict.change else { return drillCase }
        var result = drillCase
        // The text names the drill, so that approving a loss of sample data does not approve a loss of real data.
        let afterDrill = drillCase.changeCase.afterDrill.map { " after \($0)" } ?? ""
        result.toApprove = change.mayDiffer.sorted().map { "`\($0)` may be lost or changed\(afterDrill)" }
        if drillCase.changeCase == .plain {
            // A profile with an older schema needs fewer approvals, as it did when that schema was released.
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
    /// Deleting a task from a play does not remove its job from a running machine. The job is missing only in the
    /// lab of the drills, which is built from scratch.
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
        let labels = runningJobs.filter { label, count in count > jobsOfNewLab[label, default: 0] }.keys
        return labels.sorted().map { label in
            "a job of `\(label)` still runs after the change, but a new machine no longer gets it"
        }
    }

    /// Suggests `realBackupsMustPass` if the change touches data that has real backups, and need not pass on them.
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

    /// Finds and judges the drills that restore data which the change has touched, unless they are already required.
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

    /// Returns a reason for a refusal for each file that had no effect in the lab, and that nothing else tests.
    ///
    /// An example is the zone file of a DNS provider, if `Apply` is the only check for its class.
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

    /// Returns the classes of a check for which its profile has no drill and no other check.
    private func classesCoveredOnly(by check: RequiredDrill, among checks: [RequiredDrill]) -> Set<
        ChangeClass
    > {
        let otherChecks = checks.filter { $0.profile == check.profile && $0.drill != check.drill }
        let rows = configuration.map.rows.filter { $0.profile == check.profile }
        return Set(check.classes).subtracting(otherChecks.flatMap(\.classes)).subtracting(
            rows.flatMap(\.changeClasses))
    }

    /// Returns the files that a check could not apply, both as its verdict names them and as paths in the project.
    private func unappliedPaths(of check: RequiredDrill) -> [String] {
        let files = check.countedVerdict?.change?.unappliedFiles ?? []
        guard let materials = configuration.profiles[check.profile]?.materials else { return files }
        return files + files.map { materials.path($0) }
    }
}

extension RequiredDrill {
    /// The verdict of the check's plain case, if it counts or only waits for an approval.
    fileprivate var countedVerdict: ProvenVerdict? { cases.first?.countedVerdict }
}

extension RequiredDrill.Case {
    /// The verdict of `Apply` or `Plan`, if it counts or only waits for an approval.
    fileprivate var countedVerdict: ProvenVerdict? {
        obstacles.allSatisfy { $0.remedy == .approval } ? applied : nil
    }
}

extension Verdict.ChangeReport {
    /// The changed files that will reach production, but that had no effect in the lab.
    fileprivate var unappliedFiles: [String] { notApplied.filter { $0.reason != nil }.map(\.path) }
}
