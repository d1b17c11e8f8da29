import Basics
import DrillManifest
import Evidence
import Foundation
import Runbooks

/// Decides whether a change may be promoted, using only its properties and without reading any file.
struct PromotionGate: Sendable {
    /// The rules, the policy, the map and the stand-ins.
    let configuration: GateConfiguration
    /// All verdicts, the oldest first.
    let verdicts: [ProvenVerdict]
    /// The errors from verifying the evidence; a single error refuses every change that needs evidence.
    var evidenceProblems: [String] = []
    /// One message for each section of a changed runbook that no drill runs.
    var undrilledSections: [String] = []
    /// Whether evidence counts only if a trusted key signed it.
    let requiresSignature: Bool
    /// The paths that need a person's approval under the configuration of the base or of the change.
    var pathsToApprove: [String] = []
    /// Whether a person has approved these paths, with exactly the contents that the change gives them.
    var areFilesApproved = false
    /// Whether a person has approved the results of `Apply`, such as declared losses and files that were not applied.
    var isOutcomeApproved = false
    /// The extra change classes that `--class` requires.
    var asked: Set<ChangeClass> = []
    /// The present time, to compute the age of evidence.
    let now: Date
    /// Returns the digests of the materials for a row of the map, with the change included.
    let materials: @Sendable (RecoveryMap.Row) -> [Material: String]
    /// The digests of each profile for which the policy requires checks.
    var profiles: [String: ProfileDigests] = [:]
    /// Looks for each case's control; nil unless the policy requires controls.
    var controls: ControlJudge?
    /// Lists the bad-night variants of each case; nil unless the policy requires them.
    var badNight: BadNightJudge?
    /// Lists the files that have changed since a verdict, so that a refusal can name them.
    var changedFiles: @Sendable (ProvenVerdict) -> [String] = { _ in [] }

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
        let checks = requiredChecks(for: classes, in: classification)
        let drills = requiredDrills(for: classes, in: classification)
        let paths = (classification.pathsToApprove + pathsToApprove).distinct

        var reasons = classification.problems
        if !paths.isEmpty, !areFilesApproved {
            reasons.append(
                "a person has to decide, because the gate relies on: \(paths.joined(separator: ", "))")
        }
        reasons += classes.flatMap { missingDrills(for: $0, in: classification, checks: checks) }
        reasons += classes.flatMap { missingComponents(for: $0, in: classification) }
        reasons += undrilledSections
        reasons += untestedFiles(after: checks, touches: classification.touches)
        if !classes.isEmpty {
            reasons += evidenceProblems.map { "the evidence does not verify (see drillctl verify): \($0)" }
        }
        let notes =
            configuration.unappliedClasses(among: classification.classes) + untriedRealBackups(in: checks)
        return Decision(
            fileCount: change.files.count, touches: classification.touches, asked: asked.sorted(),
            reasons: reasons, pathsToApprove: paths,
            drills: checks + drills + restoringDrills(after: checks, besides: drills), notes: notes)
    }

    /// Judges each case of the drill in a row of the map, with the controls and variants that the policy requires.
    func state(of row: RecoveryMap.Row, for classes: [ChangeClass]) -> RequiredDrill {
        var cases: [RequiredDrill.Case] = []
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
        return RequiredDrill(
            profile: row.profile, drill: row.drill, section: row.section, classes: classes, cases: cases)
    }

    private var judge: CaseJudge {
        CaseJudge(
            configuration: configuration, verdicts: verdicts, materials: materials,
            requiresSignature: requiresSignature, now: now, changedFiles: changedFiles)
    }

    /// Returns the rows of the map whose drills cover a change class.
    private func rows(covering changeClass: ChangeClass) -> [RecoveryMap.Row] {
        configuration.map.rows.filter { $0.changeClasses.contains(changeClass) }
    }

    /// Whether a class concerns all profiles, because a shared file touches it or `--class` names it.
    private func concernsAllProfiles(_ changeClass: ChangeClass, in classification: Classification) -> Bool {
        classification.sharedFileTouches(changeClass) || asked.contains(changeClass)
    }

    /// Returns reasons for a refusal if a class has no drill or check, either at all or in a changed profile.
    private func missingDrills(
        for changeClass: ChangeClass, in classification: Classification, checks: [RequiredDrill]
    ) -> [String] {
        let profilesWithDrill = rows(covering: changeClass).map(\.profile)
        let profilesWithCheck = checks.filter { $0.classes.contains(changeClass) }.map(\.profile)
        let covered = Set(profilesWithDrill + profilesWithCheck)
        let problem = "has no drill in \(GateConfiguration.mapFile), so nothing can show that it is safe"
        guard !covered.isEmpty else { return ["class \(changeClass) \(problem)"] }
        let uncovered = classification.profiles(touching: changeClass).subtracting(covered)
        return uncovered.sorted().map { "class \(changeClass) of profile \($0) \(problem)" }
    }

    /// Returns a reason for a refusal for each stand-in of a changed profile that cannot represent any fault of a class.
    private func missingComponents(for changeClass: ChangeClass, in classification: Classification)
        -> [String]
    {
        var reasons: [String] = []
        for profile in classification.profiles(touching: changeClass).sorted() {
            for part in configuration.components(of: profile) {
                guard part.changeClasses.contains(changeClass), part.cannotRepresent.contains("*") else {
                    continue
                }
                reasons.append(
                    "class \(changeClass) needs the real \(part.component), which profile \(profile) does not have"
                )
            }
        }
        return reasons
    }

    /// Finds and judges the checks that the policy requires for the classes: `Apply` and the fidelity gates.
    private func requiredChecks(for classes: [ChangeClass], in classification: Classification)
        -> [RequiredDrill]
    {
        var checks: [RequiredDrill] = []
        for profile in configuration.policy.checks.keys.sorted() {
            for check in [Verdict.applySuite] + Verdict.gateSuites {
                let requiringClasses = classes.filter { changeClass in
                    isRequired(check, of: profile, for: changeClass, in: classification)
                }
                guard !requiringClasses.isEmpty else { continue }
                checks.append(state(ofCheck: check, in: profile, for: requiringClasses))
            }
        }
        return checks
    }

    /// Whether a change class makes a profile's check required.
    ///
    /// A check that the policy lists is required if a file of that profile touches the class. A listed fidelity gate
    /// is also required if the class concerns all profiles and has no drill.
    private func isRequired(
        _ check: String, of profile: String, for changeClass: ChangeClass, in classification: Classification
    ) -> Bool {
        let listedChecks = configuration.policy.checks[profile]?[changeClass] ?? []
        guard listedChecks.contains(check) else { return false }
        if classification.profiles(touching: changeClass).contains(profile) { return true }
        let isFidelityGate = check != Verdict.applySuite
        let hasDrill = !rows(covering: changeClass).isEmpty
        return isFidelityGate && !hasDrill && concernsAllProfiles(changeClass, in: classification)
    }

    /// Judges each case of `Apply`, or the one case of a fidelity gate.
    private func state(ofCheck check: String, in profile: String, for classes: [ChangeClass]) -> RequiredDrill
    {
        let digests = profiles[profile] ?? ProfileDigests()
        func judgeCase(_ changeCase: ChangeCase) -> RequiredDrill.Case {
            judge.state(ofCheck: check, as: changeCase, in: profile, with: digests, for: Set(classes))
        }
        let cases =
            check == Verdict.applySuite ? casesOfApply(in: profile, judgedBy: judgeCase) : [judgeCase(.plain)]
        return RequiredDrill(
            profile: profile, drill: check, section: nil, classes: classes,
            cases: cases.map { addingApprovals(to: $0, in: profile) })
    }

    /// Finds and judges the drills that the classes require, in the order of the map.
    private func requiredDrills(for classes: [ChangeClass], in classification: Classification)
        -> [RequiredDrill]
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

    /// Returns the rows of the map that one change class requires.
    ///
    /// If a profile's file touches the class, that profile's drills for the class are required. If the class concerns
    /// all profiles, every other drill for the class is required too, but in only one profile.
    private func requiredRows(for changeClass: ChangeClass, in classification: Classification) -> [RecoveryMap
        .Row]
    {
        let changedProfiles = classification.profiles(touching: changeClass)
        let needsEveryDrill = concernsAllProfiles(changeClass, in: classification)
        var required: [RecoveryMap.Row] = []
        for drillRows in Dictionary(grouping: rows(covering: changeClass), by: \.drill).values {
            let rowsOfChangedProfiles = drillRows.filter { changedProfiles.contains($0.profile) }
            if !rowsOfChangedProfiles.isEmpty {
                required += rowsOfChangedProfiles
            } else if needsEveryDrill {
                required += rowsOfBestProfile(among: drillRows, for: changeClass)
            }
        }
        return required
    }

    /// Returns the rows of the profile with the fewest missing cases; in a tie, the profile that is first in the map.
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
