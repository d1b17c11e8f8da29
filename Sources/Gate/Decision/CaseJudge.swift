import Evidence
import Foundation
import Runbooks

/// The digests against which the gate compares a profile's verdicts of `Apply` and of the fidelity gates.
struct ProfileDigests: Sendable {
    /// The digests of the profile's materials, with the change included.
    var head: [Material: String] = [:]
    /// The digest of the profile's lab at the base, to which `Apply` must have applied the change.
    var base: String?
}

/// Finds the verdict that counts for a case, or explains why no verdict counts.
struct CaseJudge {
    let configuration: GateConfiguration
    /// All verdicts, the oldest first.
    let verdicts: [ProvenVerdict]
    /// Returns the digests of the materials for a row of the map, with the change included.
    let materials: @Sendable (RecoveryMap.Row) -> [Material: String]
    let requiresSignature: Bool
    let now: Date
    /// Lists the files that have changed since a verdict was made.
    let changedFiles: @Sendable (ProvenVerdict) -> [String]

    /// Judges one case of a drill.
    func state(ofCase name: String, in row: RecoveryMap.Row, for classes: Set<ChangeClass>)
        -> RequiredDrill.Case
    {
        let caseVerdicts = verdicts.filter { verdict in
            verdict.isOfDrill && verdict.profile == row.profile && verdict.drill == row.drill
                && verdict.case == name
        }
        guard !caseVerdicts.isEmpty else {
            return .init(name: name, obstacles: [.drill("there is no passed verdict: it was never drilled")])
        }
        let requirement = Requirement(profile: row.profile, materials: materials(row), classes: classes)
        return state(named: name, from: caseVerdicts, against: requirement)
    }

    /// Judges one case of `Apply`, or a fidelity gate.
    ///
    /// A verdict of `Apply` counts only if the change was applied to a lab with the files of the base.
    func state(
        ofCheck check: String, as changeCase: ChangeCase, in profile: String, with digests: ProfileDigests,
        for classes: Set<ChangeClass>
    ) -> RequiredDrill.Case {
        let plainName =
            check == Verdict.applySuite ? "the change, applied to the base's lab" : "the fidelity gate"
        let name = changeCase == .plain ? plainName : changeCase.name
        let onAnyBase = verdicts.filter { verdict in
            !verdict.isOfDrill && verdict.profile == profile && verdict.drill == check
                && verdict.changeCase == changeCase
        }
        let onThisBase = onAnyBase.filter { verdict in
            verdict.kind != .apply || (verdict.appliedTo != nil && verdict.appliedTo == digests.base)
        }
        var result = RequiredDrill.Case(name: name, obstacles: [])
        if !onThisBase.isEmpty {
            let requirement = Requirement(profile: profile, materials: digests.head, classes: classes)
            result = state(named: name, from: onThisBase, against: requirement)
        } else if let newest = onAnyBase.last {
            result.obstacles = [.drill("run \(newest.run) applied a change to another base")]
        } else {
            result.obstacles = [.drill("there is no passed verdict: it was never run")]
        }
        result.changeCase = changeCase
        result.isVariant = changeCase.variant != nil
        result.applied = onThisBase.last { verdict in
            let describesChange = verdict.kind == .apply || verdict.change != nil
            return describesChange && verdict.materials == digests.head
                && verdict.isReliable(requiringSignature: requiresSignature)
        }
        return result
    }

    /// The profile, materials and change classes for which a case needs a verdict.
    private struct Requirement {
        let profile: String
        let materials: [Material: String]
        let classes: Set<ChangeClass>
    }

    /// Judges the verdicts of one case, which are given with the oldest first.
    ///
    /// A pass counts even after failures with the same materials, because a problem of the host can fail a good
    /// runbook. But an unreliable runbook also passes if it is drilled often enough, so the failures are reported.
    private func state(
        named name: String, from caseVerdicts: [ProvenVerdict], against requirement: Requirement
    )
        -> RequiredDrill.Case
    {
        let obstacles = obstacles(among: caseVerdicts.reversed(), against: requirement)
        var result = RequiredDrill.Case(name: name, obstacles: obstacles)
        guard obstacles.isEmpty else { return result }

        let conclusive = caseVerdicts.filter {
            $0.materials == requirement.materials && $0.result != .unproven
        }
        let counted = conclusive.last { $0.isReliable(requiringSignature: requiresSignature) }
        result.declared = counted?.declared
        result.warnings = counted?.warnings ?? []
        let failures = conclusive.filter { $0.result == .failed }
        if let last = failures.last {
            result.earlierFailures =
                "it failed \(failures.count) of \(conclusive.count) times with the same files, last in run \(last.run): "
                + last.reason
        }
        return result
    }

    /// Explains why no verdict of a case counts; empty if a verdict counts.
    ///
    /// The gate looks at the newest verdict that is signed as required, comes from a clean working tree and has the
    /// same materials as the change. So a later failure overrides an earlier pass.
    private func obstacles(among newestFirst: [ProvenVerdict], against requirement: Requirement) -> [Obstacle]
    {
        let signed = requiresSignature ? newestFirst.filter(\.isTrusted) : newestFirst
        guard let newestSigned = signed.first else { return [missingSignature(of: newestFirst.first)] }

        let clean = signed.filter { !$0.dirty }
        guard let newestClean = clean.first else {
            return [.drill("run \(newestSigned.run) used a dirty tree, so it is unknown what was drilled")]
        }
        guard let newestKnown = clean.first(where: { $0.materials != nil }) else {
            let commit = newestClean.commit.prefix(12)
            return [
                .drill(
                    "run \(newestClean.run) was at commit \(commit), which is not in this change's history")
            ]
        }
        guard let candidate = clean.first(where: { $0.materials == requirement.materials }) else {
            return [changedMaterials(since: newestKnown, against: requirement)]
        }
        // If the change cannot be applied in a lab, another run would not help, so a person approves it instead.
        guard candidate.result == .passed || candidate.cause == .notApplied else {
            let result = candidate.result == .failed ? "failed" : "is unproven"
            return [.drill("run \(candidate.run) \(result): \(candidate.reason)")]
        }
        if let failure = laterFailure(than: candidate, among: newestFirst) { return [failure] }
        if let doubt = laterUnknownRun(than: candidate, among: clean) { return [doubt] }
        let passJudge = PassJudge(configuration: configuration, now: now)
        return passJudge.obstacles(to: candidate, in: requirement.profile, for: requirement.classes)
    }

    private func missingSignature(of verdict: ProvenVerdict?) -> Obstacle {
        let signer = verdict?.signer.map { "key \($0.prefix(16)), which is not trusted" } ?? "nobody"
        return Obstacle(
            message: "its evidence needs a trusted key to sign it, and was signed by \(signer)",
            remedy: .signedDrill)
    }

    /// Names the materials and the files that have changed since a verdict was made.
    private func changedMaterials(since verdict: ProvenVerdict, against requirement: Requirement) -> Obstacle
    {
        let changed = Material.allCases.filter { requirement.materials[$0] != verdict.materials?[$0] }
        let hasManifest = configuration.manifestProfiles.contains(requirement.profile)
        let isUsersProfile = configuration.usersProfiles[requirement.profile] != nil
        let names = changed.map { $0.displayName(hasManifest: hasManifest, isUsersProfile: isUsersProfile) }
        let files = changedFiles(verdict).inBrackets
        return .drill("since run \(verdict.run) these changed: \(names.joined(separator: ", "))\(files)")
    }

    /// Looks for a failure after a pass, with the same materials.
    ///
    /// Such a failure overrides the pass even if it is unsigned or comes from a dirty working tree.
    private func laterFailure(than pass: ProvenVerdict, among newestFirst: [ProvenVerdict]) -> Obstacle? {
        let later = newestFirst.prefix { $0 != pass }
        let failure = later.first { $0.result == .failed && $0.materials == pass.materials }
        guard let failure else { return nil }
        return .drill(
            "run \(failure.run) failed after run \(pass.run), in a dirty tree or unsigned: \(failure.reason)")
    }

    /// Looks for a later run that did not pass and whose materials are unknown.
    ///
    /// That run overrides the pass, because it may have used the same materials.
    private func laterUnknownRun(than pass: ProvenVerdict, among newestFirst: [ProvenVerdict]) -> Obstacle? {
        let later = newestFirst.prefix { $0 != pass }
        let unknown = later.first { $0.materials == nil && $0.result != .passed }
        guard let unknown else { return nil }
        return .drill(
            "run \(unknown.run) did not pass, at commit \(unknown.commit.prefix(12)), which is not "
                + "in this change's history, so it is unknown what was drilled")
    }
}

extension [String] {
    /// The first three paths in brackets after a space, such as ` (a, b, c and 2 more)`; empty if there are none.
    var inBrackets: String {
        guard !isEmpty else { return "" }
        let shown = prefix(3).joined(separator: ", ")
        let more = count > 3 ? " and \(count - 3) more" : ""
        return " (\(shown)\(more))"
    }
}
