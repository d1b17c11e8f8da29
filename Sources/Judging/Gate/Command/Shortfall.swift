import Basics
import DrillManifest
package import Evidence
package import Foundation
import Runbooks

/// The verdicts that a change still needs, which `drillctl gate --run` then produces.
package struct Shortfall {
    /// One verdict that is missing.
    package struct Item: Sendable, Equatable {
        package enum Kind: Sendable { case apply, control, fidelityGate, drill }

        package let kind: Kind
        package let profile: String
        /// The name of the drill, such as `VaultSeal`, or of a check without a fault, such as `Parity` or `Apply`.
        package let name: String
        /// The name of the case; empty for a check that has no cases, such as `drillctl apply` without options.
        package let `case`: String
        /// The options for `drillctl apply`: the drill that runs first (`--after`), and the bad-night variant.
        package let changeCase: ChangeCase
        /// The duration of the last run that passed or failed, in seconds.
        package let lastSeconds: Double?
        /// Whether the last run showed that the case needs machines that enforce a memory limit.
        package let needsLimits: Bool
    }

    package let items: [Item]
    /// The text of the refusal, if running drills cannot make the gate accept.
    package let refusal: String?
    private let promotion: Promotion

    /// The commit that the change is compared with.
    package var base: String { promotion.lab.changed.base }
    /// The project's top folder.
    package var project: String { promotion.lab.project.repository.path }
    /// Whether the policy refuses the verdict of a change that has got only the checks of one app.
    package var needsAllChecks: Bool { promotion.applicable.configuration.policy.badNightOfApplyMustPass }
    /// Whether the change is in another repository than the project, such as an app's.
    package var isInClone: Bool { !promotion.lab.isProjectChanged }
    /// Whether the project signs its evidence, which is so if it has a trusted key.
    package var isSigned: Bool { !promotion.applicable.keys.isEmpty }

    static func find(in promotion: Promotion, key: SigningKey?, hasSnapshot: Bool) throws -> Shortfall {
        let items = promotion.decision.drills.flatMap { drill in
            drill.cases.flatMap { drillCase in missingItems(for: drillCase, of: drill, in: promotion) }
        }
        var problems = missingGrants(in: promotion) + publishingProblems(in: promotion, key: key)
        // The working trees matter only if something has to run.
        if !items.isEmpty, !hasSnapshot { problems += try workingTreeProblems(in: promotion) }
        return Shortfall(
            items: items, refusal: refusal(in: promotion, besides: problems), promotion: promotion)
    }

    /// The gate's own objections come before the `problems` that only a run has.
    private static func refusal(in promotion: Promotion, besides problems: [Problem]) -> String? {
        let decision = promotion.decision
        let ofCases = decision.drills.flatMap(\.cases).flatMap(\.obstacles).compactMap(\.problem)
        let objections = decision.reasons + ofCases.map(\.reason)
        guard let refusal = objections.isEmpty ? problems.first.map(Refusal.init) : promotion.refusal
        else { return nil }
        let reasons = objections + problems.map { "\($0.reason): \($0.next)" }
        return DecisionText.text(of: refusal, preventingRun: reasons.distinct)
    }

    /// Commits the evidence folders to the evidence branch; returns whether there was something new.
    ///
    /// - Parameter screen: Receives the files that are new to the branch, and throws if they must not be committed.
    package func publish(signedBy key: SigningKey?, screen: ([URL]) throws -> Void) throws -> Bool {
        // The gate ignores commits that no trusted key has signed, so nothing is committed without such a key.
        guard let key, promotion.applicable.keys.contains(key.publicKey) else { return false }
        var hasCommitted = false
        for folder in promotion.folders.reversed() {
            // Each commit moves the branch, so the branch is read again for each folder.
            let branch = try EvidenceBranch.read(from: promotion.lab.changed.repository)
            if try branch.publish(folder, signedBy: key, trusting: promotion.branchKeys, screen: screen) {
                hasCommitted = true
            }
        }
        return hasCommitted
    }

    private static func missingItems(
        for drillCase: RequiredRun.Case, of drill: RequiredRun, in promotion: Promotion
    ) -> [Item] {
        let kindOfCase = kind(of: drill)
        var runsToMake: [Item.Kind] = []
        if drillCase.needs(anyOf: [.control, .signedControl]) { runsToMake.append(.control) }
        if drillCase.needs(anyOf: [.drill, .signedDrill]) { runsToMake.append(kindOfCase) }

        let isVariantOfApply = drillCase.changeCase != .plain
        let needsCaseName = kindOfCase == .drill || isVariantOfApply
        let caseName = needsCaseName ? drillCase.name : ""
        let earlierRuns = runs(of: drillCase, in: drill, among: promotion.verdicts)
        let lastPassOrFailure = earlierRuns.last { $0.result != .unproven }
        return runsToMake.map { kindOfRun in
            Item(
                kind: kindOfRun, profile: drill.profile, name: drill.drill, case: caseName,
                changeCase: drillCase.changeCase, lastSeconds: lastPassOrFailure?.seconds,
                needsLimits: earlierRuns.last?.cause == .memoryLimit)
        }
    }

    /// Returns the earlier runs of a case, including outdated ones.
    private static func runs(
        of drillCase: RequiredRun.Case, in drill: RequiredRun, among verdicts: [ProvenVerdict]
    ) -> [ProvenVerdict] {
        let runs = verdicts.filter { verdict in
            verdict.profile == drill.profile && verdict.drill == drill.drill
                && verdict.changeCase.afterDrill == drillCase.changeCase.afterDrill
        }
        guard kind(of: drill) == .drill else { return runs }
        return runs.filter { $0.case == drillCase.name }
    }

    private static func kind(of drill: RequiredRun) -> Item.Kind {
        if drill.section != nil { return .drill }
        return drill.isApply ? .apply : .fidelityGate
    }

    /// Lists the stand-ins for which the gate would reject each new verdict.
    private static func missingGrants(in promotion: Promotion) -> [Problem] {
        promotion.decision.drills.flatMap { drill in
            promotion.applicable.configuration.missingGrants(in: drill.profile, for: drill.classes)
        }.asProblems(next: Obstacle.grantAdvice)
    }

    /// Lists the reasons why new evidence could not be signed and committed for CI.
    private static func publishingProblems(in promotion: Promotion, key: SigningKey?) -> [Problem] {
        let trustedKeys = promotion.applicable.keys
        // A project without trusted keys commits no evidence, so nothing can prevent a commit.
        guard !trustedKeys.isEmpty else { return [] }
        var problems: [Problem] = []
        let isKeyTrusted = key.map { trustedKeys.contains($0.publicKey) } ?? false
        let needsEvidence = !promotion.decision.drills.isEmpty
        if needsEvidence, !isKeyTrusted {
            let problem = key == nil ? "missing" : "not a key of \(GateConfiguration.keysFolder)"
            problems.append(
                Problem(
                    reason: "\(SigningKey.standardPath()) is \(problem), so CI would not accept the evidence",
                    next: "put a trusted key there, or name one in DRILL_KEY"))
        }
        // Evidence that may contain data from a backup of production must not be committed.
        return problems
            + promotion.folders.compactMap(\.backupOutputProblem).asProblems(
                next: "move that evidence away, and run the case again")
    }

    /// Drills use the working trees, so their verdicts count only if those match the commits that the gate judges.
    private static func workingTreeProblems(in promotion: Promotion) throws -> [Problem] {
        let changed = promotion.lab.changed
        var problems: [Problem] = []
        let containsBase = changed.repository.isAncestor(changed.base, of: "HEAD")
        if !containsBase {
            problems.append(
                Problem(
                    reason: "\(changed.baseName) has commits that the change lacks",
                    next: "git merge \(changed.baseName)"))
        }
        for member in repositoriesToDrill(in: promotion) {
            // Only one repository contains the change. All others must have their base checked out.
            let containsChange = member.repository.path == changed.repository.path
            if let problem = try checkoutProblem(of: member, mustBeAtBase: !containsChange) {
                problems.append(problem)
            }
        }
        return problems
    }

    private static func checkoutProblem(of member: LabRepositories.Member, mustBeAtBase: Bool) throws
        -> Problem?
    {
        let path = member.repository.path
        guard let checkedOutTree = WorkingTree.committedContent(of: path) else {
            let files = uncommittedFiles(in: path).inBrackets
            return Problem(
                reason: "\(path) has files that are not committed\(files)", next: "commit or stash them")
        }
        guard mustBeAtBase else { return nil }
        // This repository does not contain the change, so its `head` is the same commit as its base.
        let baseTree = try member.repository.treeID(at: member.head)
        if checkedOutTree == baseTree { return nil }
        return Problem(
            reason: "\(path) differs from \(member.baseName)",
            next: "git -C \(path) switch --detach \(member.baseName)")
    }

    private static func repositoriesToDrill(in promotion: Promotion) -> [LabRepositories.Member] {
        let profiles = Set(promotion.decision.drills.map(\.profile))
        let clones = profiles.flatMap { promotion.applicable.clones[$0, default: [:]].values }
        var membersByPath: [String: LabRepositories.Member] = [:]
        for member in [promotion.lab.changed, promotion.lab.project] + clones {
            membersByPath[member.repository.path] = member
        }
        return membersByPath.sorted { $0.key < $1.key }.map(\.value)
    }

    private static func uncommittedFiles(in folder: String) -> [String] {
        let entries = try? Git(in: folder).entries(["status", "--porcelain", "-z", "--no-renames", "-uall"])
        // Each entry begins with two status letters and a space.
        return (entries ?? []).map { String($0.dropFirst("XY ".count)) }
    }
}

extension GateConfiguration {
    fileprivate func missingGrants(in profile: String, for classes: [ChangeClass]) -> [String] {
        var messages: [String] = []
        let replacedComponents = components(of: profile).filter { $0.kind != .same }
        for replaced in replacedComponents {
            for changeClass in classes where replaced.changeClasses.contains(changeClass) {
                let grants = policy.grants(
                    for: replaced.standIn, replacing: replaced.component, in: changeClass)
                if grants.contains(where: { $0.isValid(at: Date()) }) { continue }
                messages.append(
                    "\(replaced.standIn ?? "nothing") stands in for \(replaced.component), which does not count for class \(changeClass)"
                )
            }
        }
        return messages
    }
}
