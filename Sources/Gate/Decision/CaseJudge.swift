import Evidence
import Foundation
import Runbooks

/// The digests that a profile's verdicts of `Apply` and of the fidelity gates must match in order to count.
struct ProfileDigests: Sendable {
    /// The digest of each input of the profile's runs (``Material``), as it is after the change.
    var head: [Material: String] = [:]
    /// The digest of the lab's files before the change; a run of `Apply` counts only if it started from these files.
    var base: String?
}

/// Finds the verdict that counts for a case, or explains why no verdict counts.
struct CaseJudge {
    let configuration: GateConfiguration
    /// All verdicts, the oldest first.
    let verdicts: [ProvenVerdict]
    /// Returns the digests of the inputs (``Material``) of the drill in a row of the map, as they are after the change.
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
            // A fidelity gate does not start from the base, so only a verdict of `Apply` must match it.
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
            // The fidelity gate `Plan` also reports what a change does.
            let describesChange = verdict.kind == .apply || verdict.change != nil
            return describesChange && verdict.materials == digests.head
                && verdict.isReliable(requiringSignature: requiresSignature)
        }
        return result
    }

    /// What a verdict must fit in order to count: the profile, the digests of the drill's inputs, and the change classes.
    private struct Requirement {
        let profile: String
        let materials: [Material: String]
        let classes: Set<ChangeClass>
    }

    /// Judges the verdicts of one case, which are given with the oldest first.
    ///
    /// A pass counts even if earlier runs with the same files have failed, because an overloaded host can make a good
    /// runbook fail. But an unreliable runbook also passes if it is drilled often enough. So the result has a warning
    /// about the earlier failures.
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
        let acceptedVerdict = conclusive.last { $0.isReliable(requiringSignature: requiresSignature) }
        result.declared = acceptedVerdict?.declared
        result.warnings = acceptedVerdict?.warnings ?? []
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
    /// The gate picks the newest verdict that meets three conditions. It is signed, if that is required. Its run had no
    /// uncommitted edits. Its run used the same inputs (``Material``) as the change has. The picked verdict must be a
    /// pass, so a later failure overrides an earlier pass.
    private func obstacles(among newestFirst: [ProvenVerdict], against requirement: Requirement) -> [Obstacle]
    {
        // Each guard narrows the verdicts down. If none is left, it reports the condition that was not met.
        let signed = requiresSignature ? newestFirst.filter(\.isTrusted) : newestFirst
        guard let newestSigned = signed.first else { return [missingSignature(of: newestFirst.first)] }

        let clean = signed.filter { !$0.dirty }
        guard let newestClean = clean.first else {
            return [.drill("run \(newestSigned.run) used a dirty tree, so it is unknown what was drilled")]
        }
        guard let newestWithDigests = clean.first(where: { $0.materials != nil }) else {
            let commit = newestClean.commit.prefix(12)
            return [
                .drill(
                    "run \(newestClean.run) was at commit \(commit), which is not in this change's history")
            ]
        }
        guard let candidate = clean.first(where: { $0.materials == requirement.materials }) else {
            return [changedMaterials(since: newestWithDigests, against: requirement)]
        }
        // `notApplied` means that no changed file could take effect in the lab. Another run would not help. So such a
        // verdict is treated like a pass here, and `addingApprovals` asks for a person's approval.
        guard candidate.result == .passed || candidate.cause == .notApplied else {
            let result = candidate.result == .failed ? "failed" : "is unproven"
            return [.drill("run \(candidate.run) \(result): \(candidate.reason)")]
        }
        if let failure = laterFailure(than: candidate, among: newestFirst) { return [failure] }
        if let obstacle = laterUnknownRun(than: candidate, among: clean) { return [obstacle] }
        let passJudge = PassJudge(configuration: configuration, now: now)
        return passJudge.obstacles(to: candidate, in: requirement.profile, for: requirement.classes)
    }

    private func missingSignature(of verdict: ProvenVerdict?) -> Obstacle {
        let signer = verdict?.signer.map { "key \($0.prefix(16)), which is not trusted" } ?? "nobody"
        return Obstacle(
            message: "its evidence needs a trusted key to sign it, and was signed by \(signer)",
            remedy: .signedDrill)
    }

    /// Returns an obstacle that names what has changed since a verdict's run: the kinds of input, and some of the files.
    private func changedMaterials(since verdict: ProvenVerdict, against requirement: Requirement) -> Obstacle
    {
        let changed = Material.allCases.filter { requirement.materials[$0] != verdict.materials?[$0] }
        let hasManifest = configuration.manifestProfiles.contains(requirement.profile)
        let isUsersProfile = configuration.usersProfiles[requirement.profile] != nil
        let names = changed.map { $0.displayName(hasManifest: hasManifest, isUsersProfile: isUsersProfile) }
        let files = changedFiles(verdict).inBrackets
        return .drill("since run \(verdict.run) these changed: \(names.joined(separator: ", "))\(files)")
    }

    /// Returns an obstacle if a run with the same inputs has failed after the given pass.
    ///
    /// Such a failure overrides the pass, even if the failed run is unsigned or had uncommitted edits.
    private func laterFailure(than pass: ProvenVerdict, among newestFirst: [ProvenVerdict]) -> Obstacle? {
        let later = newestFirst.prefix { $0 != pass }
        let failure = later.first { $0.result == .failed && $0.materials == pass.materials }
        guard let failure else { return nil }
        return .drill(
            "run \(failure.run) failed after run \(pass.run), in a dirty tree or unsigned: \(failure.reason)")
    }

    /// Returns an obstacle if a later run did not pass, and the gate cannot tell which files that run used.
    ///
    /// The later run overrides the pass, because it may have used the same files.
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
