import Evidence
import Foundation
import Runbooks

/// The digests of a profile's files before and after the change.
///
/// The verdict of a check, such as `Apply`, counts only if its run used the files with these digests.
struct ProfileDigests: Sendable {
    /// The digests of the profile's inputs (``Material``) after the change.
    var head: [Material: String] = [:]
    /// The digest of the lab's files before the change; a run of `Apply` counts only if it started from these files.
    var base: String?

    /// Only `Apply` starts from the base, so the answer is always true for other checks.
    fileprivate func fitsBase(_ verdict: ProvenVerdict) -> Bool {
        guard verdict.kind == .apply else { return true }
        guard let labBeforeRun = verdict.appliedTo else { return false }
        return labBeforeRun == base
    }
}

/// Finds the verdict that counts for a case, or explains why no verdict counts.
struct CaseJudge {
    let configuration: GateConfiguration
    /// All verdicts, the oldest first.
    let verdicts: [ProvenVerdict]
    /// Returns the digests of a drill's inputs (``Material``) after the change.
    let materials: @Sendable (RecoveryMap.Row) -> [Material: String]
    let requiresSignature: Bool
    let now: Date
    /// Lists the files that have changed since a verdict was made.
    let changedFiles: @Sendable (ProvenVerdict) -> [String]
    /// The profiles whose manifests name production's facts after the change.
    let profilesWithFacts: Set<String>

    func state(ofCase name: String, in row: RecoveryMap.Row, for classes: Set<ChangeClass>)
        -> RequiredRun.Case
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

    /// Judges one case of a check; every check other than `Apply` has only the case `.plain`.
    func state(
        ofCheck check: String, as changeCase: ChangeCase, in profile: String, with digests: ProfileDigests,
        for classes: Set<ChangeClass>
    ) -> RequiredRun.Case {
        let name = Self.displayName(of: changeCase, inCheck: check)
        var onAnyBase = verdicts(ofCheck: check, as: changeCase, in: profile)
        // A pass without production's facts shows only that the lab is as `parity.yml` says.
        if check == "Parity" { onAnyBase.removeAll { $0.result == .passed && !$0.hasProductionFacts } }
        let onThisBase = onAnyBase.filter(digests.fitsBase)
        var result = RequiredRun.Case(name: name, obstacles: [])
        if !onThisBase.isEmpty {
            let requirement = Requirement(profile: profile, materials: digests.head, classes: classes)
            result = state(named: name, from: onThisBase, against: requirement)
        } else if let newest = onAnyBase.last {
            result.obstacles = [.drill("run \(newest.run) applied a change to another base")]
        } else {
            result.obstacles = [.drill("there is no passed verdict: it was never run")]
        }
        if check == "Parity", !onAnyBase.contains(where: { $0.materials == digests.head }),
            !profilesWithFacts.contains(profile)
        {
            result.obstacles = [Self.missingFacts]
        }
        result.changeCase = changeCase
        result.isVariant = changeCase.variant != nil
        result.applied = newestReportOfChange(among: onThisBase, withInputs: digests.head)
        return result
    }

    private static let missingFacts = Obstacle(
        message:
            "Parity is unproven without production's facts: write them into a file, and name it in the manifest "
            + "with `gates: {Parity: {prod: FILE}}` (docs/reference/fidelity-gates.md)",
        remedy: .productionFacts)

    private static func displayName(of changeCase: ChangeCase, inCheck check: String) -> String {
        guard changeCase == .plain else { return changeCase.name }
        if check == Verdict.applySuite { return "the change, applied to the base's lab" }
        return "the fidelity gate"
    }

    private func verdicts(ofCheck check: String, as changeCase: ChangeCase, in profile: String)
        -> [ProvenVerdict]
    {
        verdicts.filter { verdict in
            let isOfThisCheck = !verdict.isOfDrill && verdict.profile == profile && verdict.drill == check
            return isOfThisCheck && verdict.changeCase == changeCase
        }
    }

    private func newestReportOfChange(
        among oldestFirst: [ProvenVerdict], withInputs inputDigests: [Material: String]
    ) -> ProvenVerdict? {
        oldestFirst.last { verdict in
            let isFromApply = verdict.kind == .apply
            let hasListOfEffects = verdict.change != nil
            let usedSameInputs = verdict.materials == inputDigests
            return (isFromApply || hasListOfEffects) && usedSameInputs
                && verdict.isReliable(requiringSignature: requiresSignature)
        }
    }

    private struct Requirement {
        let profile: String
        let materials: [Material: String]
        let classes: Set<ChangeClass>
    }

    private func state(
        named name: String, from oldestFirst: [ProvenVerdict], against requirement: Requirement
    ) -> RequiredRun.Case {
        let withSameInputs = oldestFirst.filter { $0.materials == requirement.materials }
        if let loss = standingLoss(among: withSameInputs) { return .init(name: name, obstacles: [loss]) }
        let obstacles = obstacles(among: oldestFirst.reversed(), against: requirement)
        var result = RequiredRun.Case(name: name, obstacles: obstacles)
        guard obstacles.isEmpty else { return result }

        let acceptedVerdict = withSameInputs.last { $0.isReliable(requiringSignature: requiresSignature) }
        result.declared = acceptedVerdict?.declared
        result.warnings = acceptedVerdict?.warnings ?? []
        addEarlierFailures(among: withSameInputs, to: &result)
        return result
    }

    /// Files that have lost data once can do so in production, so no later pass with the same files counts.
    ///
    /// Only a change may lose data on purpose. Its user then declares the loss, and a person must approve that.
    private func standingLoss(among oldestFirst: [ProvenVerdict]) -> Obstacle? {
        func isDeclarable(_ verdict: ProvenVerdict) -> Bool { !verdict.isOfDrill && verdict.loss == .data }
        let losses = oldestFirst.filter { $0.loss != nil }
        guard let lost = losses.last(where: { !isDeclarable($0) }) ?? losses.last else { return nil }
        let words = "run \(lost.run) failed for lost data, which holds until the files change"
        guard isDeclarable(lost) else {
            return Obstacle(message: words, remedy: .correction, setback: lost.setback)
        }
        let newest = oldestFirst.last { $0.isReliable(requiringSignature: requiresSignature) }
        let declaredSince = Set(newest?.change?.mayDiffer ?? []).subtracting(lost.change?.mayDiffer ?? [])
        let hasDeclaredLoss = newest?.change?.effects.contains { $0.kind == .declared } == true
        if hasDeclaredLoss, !declaredSince.isEmpty { return nil }
        return .drill("\(words) or you declare the loss", after: lost)
    }

    /// What is unreliable also passes if it is tried often enough, so a person must approve a pass after a failure.
    ///
    /// A run for which the host may be to blame has not failed: it is unproven. A failure ages as a pass does.
    private func addEarlierFailures(among verdicts: [ProvenVerdict], to result: inout RequiredRun.Case) {
        let oldest = now.addingTimeInterval(-Double(configuration.policy.maxAgeDays) * 86_400)
        let runs = verdicts.filter { $0.result != .unproven && ($0.finished ?? now) >= oldest }
        let failures = runs.filter { $0.result == .failed }
        guard let last = failures.last else { return }
        let name = last.isOfDrill ? "\(last.drill) / \(last.case)" : last.drill
        result.toApprove = ["\(name) has also failed with these files, last in run \(last.run)"]
        result.earlierFailures =
            "it failed \(failures.count) of \(runs.count) times with the same files, last in run \(last.run): "
            + last.reason
    }

    /// Explains why no verdict of a case counts; empty if a verdict counts.
    ///
    /// A usable verdict is signed (if that is required), comes from committed files, and has the same inputs as the
    /// change. The newest usable verdict decides. If there is none, the obstacle names the condition that was not met.
    private func obstacles(among newestFirst: [ProvenVerdict], against requirement: Requirement) -> [Obstacle]
    {
        let signed = requiresSignature ? newestFirst.filter(\.isTrusted) : newestFirst
        guard let newestSigned = signed.first else { return [missingSignature(of: newestFirst.first)] }

        let clean = signed.filter { !$0.dirty }
        guard let newestClean = clean.first else {
            return [.drill("run \(newestSigned.run) used a dirty tree, so it is unknown what was drilled")]
        }

        let withKnownInputs = clean.filter { $0.materials != nil }
        guard let newestKnown = withKnownInputs.first else { return [unknownCommit(of: newestClean)] }

        let withSameInputs = withKnownInputs.filter { $0.materials == requirement.materials }
        guard let deciding = withSameInputs.first else {
            return [changedMaterials(since: newestKnown, against: requirement)]
        }

        if let obstacle = badResult(of: deciding) { return [obstacle] }
        if let obstacle = laterFailure(than: deciding, among: newestFirst) { return [obstacle] }
        if let obstacle = laterUnknownRun(than: deciding, among: clean) { return [obstacle] }
        let passJudge = PassJudge(configuration: configuration, now: now)
        return passJudge.obstacles(to: deciding, in: requirement.profile, for: requirement.classes)
    }

    private func unknownCommit(of verdict: ProvenVerdict) -> Obstacle {
        let commit = verdict.commit.prefix(12)
        return .drill("run \(verdict.run) was at commit \(commit), which is not in this change's history")
    }

    private func badResult(of verdict: ProvenVerdict) -> Obstacle? {
        if verdict.result == .passed { return nil }
        // A new run would leave out the same parts of the change. A person is later asked to approve them instead.
        if verdict.lacksOnlyUnappliedParts { return nil }
        // Its cases on real backups are required instead.
        if verdict.lacksOnlyOldData, verdict.change?.realBackupDrills != nil { return nil }
        let result = verdict.result == .failed ? "failed" : "is unproven"
        return .drill("run \(verdict.run) \(result)", after: verdict)
    }

    private func missingSignature(of verdict: ProvenVerdict?) -> Obstacle {
        let signer = verdict?.signer.map { "key \($0.prefix(16)), which is not trusted" } ?? "nobody"
        return Obstacle(
            message: "its evidence needs a trusted key to sign it, and was signed by \(signer)",
            remedy: .signedDrill)
    }

    private func changedMaterials(since verdict: ProvenVerdict, against requirement: Requirement) -> Obstacle
    {
        let changed = Material.allCases.filter { material in
            verdict.materials?[material] != requirement.materials[material]
        }
        let isUsersProfile = configuration.usersProfiles[requirement.profile] != nil
        let names = changed.map { $0.displayName(isUsersProfile: isUsersProfile) }
        let files = changedFiles(verdict).inBrackets
        return .drill("since run \(verdict.run) these changed: \(names.joined(separator: ", "))\(files)")
    }

    /// Returns an obstacle if a run with the same inputs has failed after the given pass.
    ///
    /// `pass` must be the newest verdict with these inputs that comes from a clean tree and is signed as required.
    /// So any later failure is from a dirty tree or is unsigned. Such a failure still cancels the pass.
    private func laterFailure(than pass: ProvenVerdict, among newestFirst: [ProvenVerdict]) -> Obstacle? {
        let later = newestFirst.prefix { $0 != pass }
        let failure = later.first { $0.result == .failed && $0.materials == pass.materials }
        guard let failure else { return nil }
        return .drill(
            "run \(failure.run) failed after run \(pass.run), in a dirty tree or unsigned", after: failure)
    }

    /// A later run with unknown inputs that did not pass overrides the pass, because it may have used the same files.
    private func laterUnknownRun(than pass: ProvenVerdict, among newestFirst: [ProvenVerdict]) -> Obstacle? {
        let later = newestFirst.prefix { $0 != pass }
        let unknown = later.first { verdict in
            let hasUnknownInputs = verdict.materials == nil
            return hasUnknownInputs && verdict.result != .passed
        }
        guard let unknown else { return nil }
        return .drill(
            "run \(unknown.run) did not pass, at commit \(unknown.commit.prefix(12)), which is not "
                + "in this change's history, so it is unknown what was drilled")
    }
}

extension [String] {
    /// The first three items, such as `a, b, c and 2 more`.
    var inBrief: String { prefix(3).joined(separator: ", ") + (count > 3 ? " and \(count - 3) more" : "") }

    /// The same in brackets after a space; empty if there are no items.
    var inBrackets: String { isEmpty ? "" : " (\(inBrief))" }
}
