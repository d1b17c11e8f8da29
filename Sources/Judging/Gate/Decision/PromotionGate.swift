import Basics
import DrillManifest
import Evidence
import Foundation
import Runbooks

/// Decides whether a change may be merged, without reading any file.
struct PromotionGate: Sendable {
    let configuration: GateConfiguration
    /// All verdicts, the oldest first.
    let verdicts: [ProvenVerdict]
    /// The errors from verifying the evidence; if there is any, the gate refuses every change that needs evidence.
    var evidenceProblems: [String] = []
    /// The ways to go on with damaged evidence.
    var evidenceRepairs: [String] = []
    /// One message for each runbook section that has no drill, in the runbooks that the change edits.
    var undrilledSections: [String] = []
    /// One message for each workflow that may change production before a merge.
    var refusedWorkflows: [String] = []
    let requiresSignature: Bool
    /// The changed files that a person must approve, by the old rules or by the new ones.
    var pathsToApprove: [String] = []
    /// Whether a person has approved the new contents of the files in ``pathsToApprove``.
    var areFilesApproved = false
    /// Whether a person has approved the results of `Apply`, such as lost data or files that had no effect in the lab.
    var isOutcomeApproved = false
    /// The extra change classes that `--class` requires.
    var asked: Set<ChangeClass> = []
    let now: Date
    /// Returns the digests of a drill's inputs (``Material``) after the change.
    let materials: @Sendable (RecoveryMap.Row) -> [Material: String]
    /// The digests of each profile's files, by the profile's name; verdicts of checks such as `Apply` must match them.
    var profiles: [String: ProfileDigests] = [:]
    /// Looks for each case's control; nil if the policy switches controls off.
    var controls: ControlJudge?
    /// Lists the bad-night variants of each case; nil unless the policy requires them.
    var badNight: BadNightJudge?
    /// The profiles whose manifests name production's facts after the change.
    var profilesWithFacts: Set<String> = []
    /// Lists the files that have changed since a verdict, so that a refusal can name them.
    var changedFiles: @Sendable (ProvenVerdict) -> [String] = { _ in [] }
    /// Returns the commands of a drill's section; nil if they are unknown.
    var sectionCommands: @Sendable (RequiredRun) -> String? = { _ in nil }

    /// Judges a change.
    ///
    /// - Throws: ``GateError`` if nothing differs from the base, because the user has probably named the wrong base.
    func decide(_ change: ChangeDiff) throws(GateError) -> Decision {
        guard !change.files.isEmpty else {
            throw GateError(
                "nothing differs from the base; use --base to name the revision that it will be merged into")
        }
        let classification = Classification(of: change, by: configuration)
        let classes = classification.classes.union(asked).sorted()
        let allChecks = requiredChecks(for: classes, in: classification)
        let unchanged = asked.isEmpty ? unchangedProfiles(by: allChecks, in: classification) : []
        let checks = allChecks.filter { $0.isApply || !unchanged.contains($0.profile) }
        var drills = requiredDrills(for: classes, in: classification).filter {
            !unchanged.contains($0.profile)
        }
        drills += restoringDrills(after: checks, besides: drills)
        let spared = asked.isEmpty ? sparedDrills(among: drills, after: checks, in: classification) : []
        drills.removeAll { drill in spared.contains(where: drill.isSame) }
        var notes =
            configuration.unappliedClasses(among: classification.classes) + untriedRealBackups(in: checks)
        if !spared.isEmpty {
            let names = spared.map(\.drill).distinct.inWords
            notes.append("not required, since the change has not touched their data: \(names)")
        }
        if areFilesApproved || isOutcomeApproved {
            notes.append(
                "the gate cannot tell who has approved: a program with your key, or with --decided, can do that too"
            )
        }
        return Decision(
            touches: classification.touches, asked: asked.sorted(),
            problems: problemsOfFiles(in: classification)
                + gapsInEvidence(for: classes, in: classification, checks: checks),
            unapprovedPaths: areFilesApproved
                ? [] : (classification.pathsToApprove + pathsToApprove).distinct,
            unsearchablePaths: classification.unsearchablePaths, drills: checks + drills, notes: notes,
            repairs: classes.isEmpty ? [] : evidenceRepairs)
    }

    private func problemsOfFiles(in classification: Classification) -> [Problem] {
        classification.problems.asProblems(
            next: "correct the rules in \(GateConfiguration.rulesFile), or take that file out of the change")
            + refusedWorkflows.asProblems(next: "correct that workflow, and commit it")
    }

    private func gapsInEvidence(
        for classes: [ChangeClass], in classification: Classification, checks: [RequiredRun]
    ) -> [Problem] {
        let map = GateConfiguration.mapFile
        let coverClass = "give that class a drill in \(map), or a check in \(GateConfiguration.policyFile)"
        var problems = classes.flatMap { missingDrills(for: $0, in: classification, checks: checks) }
            .asProblems(next: coverClass)
        problems += classes.flatMap { missingComponents(for: $0, in: classification) }
            .asProblems(next: "make the change in a profile that has the real component")
        problems += undrilledSections.asProblems(
            next: "put each step into a section that has a drill or a waiver in \(map)")
        problems += untestedFiles(after: checks, touches: classification.touches).asProblems(next: coverClass)
        // A change without a class needs no evidence, so damaged evidence does not stop it.
        if !classes.isEmpty {
            problems += evidenceProblems.map { "the evidence does not verify: \($0)" }
                .asProblems(next: "drillctl verify")
        }
        return problems
    }

    func state(of row: RecoveryMap.Row, for classes: [ChangeClass]) -> RequiredRun {
        var cases: [RequiredRun.Case] = []
        for name in row.cases {
            var drillCase = judge.state(ofCase: name, in: row, for: Set(classes))
            if let obstacle = controls?.obstacle(forCase: name, in: row) {
                drillCase.obstacles.append(obstacle)
            }
            cases.append(drillCase)
        }
        for name in badNight?.variantNames(of: row) ?? [] {
            var variant = judge.state(ofCase: name, in: row, for: Set(classes))
            variant.isVariant = true
            cases.append(variant)
        }
        return RequiredRun(
            profile: row.profile, drill: row.drill, section: row.section, classes: classes,
            cases: cases.map(addingApprovals))
    }

    private var judge: CaseJudge {
        CaseJudge(
            configuration: configuration, verdicts: verdicts, materials: materials,
            requiresSignature: requiresSignature, now: now, changedFiles: changedFiles,
            profilesWithFacts: profilesWithFacts)
    }

    private func rows(covering changeClass: ChangeClass) -> [RecoveryMap.Row] {
        configuration.map.rows.filter { $0.changeClasses.contains(changeClass) }
    }

    private func concernsAllProfiles(_ changeClass: ChangeClass, in classification: Classification) -> Bool {
        classification.sharedFileTouches(changeClass) || asked.contains(changeClass)
    }

    private func missingDrills(
        for changeClass: ChangeClass, in classification: Classification, checks: [RequiredRun]
    ) -> [String] {
        let profilesWithDrill = rows(covering: changeClass).map(\.profile)
        let profilesWithCheck = checks.filter { $0.classes.contains(changeClass) }.map(\.profile)
        let coveredProfiles = Set(profilesWithDrill + profilesWithCheck)
        let problem = "has no drill in \(GateConfiguration.mapFile), so nothing can show that it is safe"
        guard !coveredProfiles.isEmpty else { return ["class \(changeClass) \(problem)"] }
        // Each profile with a changed file of this class needs its own drill or check.
        let uncoveredProfiles = classification.profiles(touching: changeClass).subtracting(coveredProfiles)
        return uncoveredProfiles.sorted().map { "class \(changeClass) of profile \($0) \(problem)" }
    }

    /// Returns reasons to refuse the change if a class can only be tested with a component that the lab lacks.
    ///
    /// For example, the class `storage` needs the real Longhorn, but the lab has only local volumes as a stand-in.
    private func missingComponents(for changeClass: ChangeClass, in classification: Classification)
        -> [String]
    {
        var reasons: [String] = []
        for profile in classification.profiles(touching: changeClass).sorted() {
            let components = configuration.components(of: profile)
            for entry in components where entry.changeClasses.contains(changeClass) {
                let needsRealComponent = entry.cannotRepresent.contains("*")
                guard needsRealComponent else { continue }
                reasons.append(
                    "class \(changeClass) needs the real \(entry.component), which profile \(profile) does not have"
                )
            }
        }
        return reasons
    }

    private func requiredChecks(for classes: [ChangeClass], in classification: Classification)
        -> [RequiredRun]
    {
        var checks: [RequiredRun] = []
        for profile in configuration.profiles.keys.sorted() {
            for check in [Verdict.applySuite] + Verdict.gateSuites {
                let requiringClasses = classes.filter { changeClass in
                    isRequired(check, of: profile, for: changeClass, in: classification)
                }
                guard !requiringClasses.isEmpty else { continue }
                checks.append(state(ofCheck: check, in: profile, for: requiringClasses))
            }
        }
        let shared = checks.sharingAppliedFiles { profile, path in
            configuration.profiles[profile]?.materials.path(path) ?? path
        }
        return shared.map { check in
            var check = check
            check.cases = check.cases.map(addingApprovals)
            return check
        }
    }

    private func isRequired(
        _ check: String, of profile: String, for changeClass: ChangeClass, in classification: Classification
    ) -> Bool {
        guard configuration.checks(of: profile, for: changeClass).contains(check) else { return false }
        let hasChangedFile = classification.profiles(touching: changeClass).contains(profile)
        if hasChangedFile { return true }
        // None of this profile's own files of this class has changed, so `Apply` would have nothing to apply.
        if check == Verdict.applySuite { return false }
        // An edit of a file that all profiles share is normally tested by drills. If its class has no drill, `check`
        // (for example `Plan`) is required instead.
        let hasDrill = !rows(covering: changeClass).isEmpty
        return !hasDrill && concernsAllProfiles(changeClass, in: classification)
    }

    /// Judges the cases of a check; `Apply` can have several cases, and every other check has exactly one.
    private func state(ofCheck check: String, in profile: String, for classes: [ChangeClass]) -> RequiredRun {
        let digests = profiles[profile] ?? ProfileDigests()
        func judgeCase(_ changeCase: ChangeCase) -> RequiredRun.Case {
            judge.state(ofCheck: check, as: changeCase, in: profile, with: digests, for: Set(classes))
        }
        let isApply = check == Verdict.applySuite
        let cases = isApply ? casesOfApply(in: profile, judgedBy: judgeCase) : [judgeCase(.plain)]
        return RequiredRun(
            profile: profile, drill: check, section: nil, classes: classes,
            cases: cases)
    }

    /// Finds and judges the drills that the classes require, in the order of the map.
    private func requiredDrills(for classes: [ChangeClass], in classification: Classification)
        -> [RequiredRun]
    {
        var required: [(row: RecoveryMap.Row, classes: [ChangeClass])] = []
        for changeClass in classes {
            for row in requiredRows(for: changeClass, in: classification) {
                if let index = required.firstIndex(where: { $0.row == row }) {
                    required[index].classes.append(changeClass)
                } else {
                    required.append((row, [changeClass]))
                }
            }
        }
        required.sort { $0.row.line < $1.row.line }
        return required.map { state(of: $0.row, for: $0.classes) }
    }

    private func requiredRows(
        for changeClass: ChangeClass, in classification: Classification
    ) -> [RecoveryMap.Row] {
        let changedProfiles = classification.profiles(touching: changeClass)
        let rowsByDrill = Dictionary(grouping: rows(covering: changeClass), by: \.drill)
        let classConcernsAllProfiles = concernsAllProfiles(changeClass, in: classification)
        var required: [RecoveryMap.Row] = []
        for rowsOfDrill in rowsByDrill.values {
            let rowsOfChangedProfiles = rowsOfDrill.filter { changedProfiles.contains($0.profile) }
            if !rowsOfChangedProfiles.isEmpty {
                required += rowsOfChangedProfiles
            } else if classConcernsAllProfiles {
                // For example, a file that all profiles share has changed. One profile is enough to test that file.
                required += rowsOfBestProfile(among: rowsOfDrill, for: changeClass)
            }
        }
        return required
    }

    /// The best profile is the one that lacks the fewest verdicts; in a tie, it is the one that comes first in the map.
    private func rowsOfBestProfile(among rows: [RecoveryMap.Row], for changeClass: ChangeClass)
        -> [RecoveryMap.Row]
    {
        func rank(_ profileRows: [RecoveryMap.Row]) -> (missingCases: Int, line: Int) {
            let missingCases = profileRows.flatMap { state(of: $0, for: [changeClass]).missing }
            return (missingCases.count, profileRows[0].line)
        }
        let rowsByProfile = Dictionary(grouping: rows, by: \.profile)
        return rowsByProfile.values.min { rank($0) < rank($1) } ?? []
    }
}
