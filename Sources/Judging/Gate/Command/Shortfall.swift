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
    /// The problems that running drills cannot fix, each with advice for the user.
    package let obstacles: [String]
    private let promotion: Promotion

    /// The commit that the change is compared with.
    package var base: String { promotion.lab.changed.base }
    /// The project's top folder.
    package var project: String { promotion.lab.project.repository.path }
    /// Whether the policy refuses the verdict of a change that has got only the checks of one app.
    package var needsAllChecks: Bool { promotion.applicable.configuration.policy.badNightOfApplyMustPass }
    /// Whether the project signs its evidence, which is so if it has a trusted key.
    package var isSigned: Bool { !promotion.applicable.keys.isEmpty }

    static func find(in promotion: Promotion, key: SigningKey?) throws -> Shortfall {
        let items = promotion.decision.drills.flatMap { drill in
            drill.cases.flatMap { drillCase in missingItems(for: drillCase, of: drill, in: promotion) }
        }
        var obstacles = decisionObstacles(in: promotion) + publishingObstacles(in: promotion, key: key)
        // The working trees matter only if something has to run.
        if !items.isEmpty { obstacles += try workingTreeObstacles(in: promotion) }
        return Shortfall(items: items, obstacles: obstacles, promotion: promotion)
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

    /// Lists the gate's objections that drilling cannot fix, such as a missing approval.
    private static func decisionObstacles(in promotion: Promotion) -> [String] {
        var obstacles = promotion.decision.reasons + promotion.decision.repairs
        let ofCases = [Obstacle.Remedy.restoreControls, .correction, .productionFacts].flatMap { remedy in
            messages(in: promotion.decision, withRemedy: remedy)
        }
        for message in ofCases + standInProblems(in: promotion) where !obstacles.contains(message) {
            obstacles.append(message)
        }
        if let digest = promotion.missingApproval?.digest { obstacles.append(NextSteps.approve(digest)) }
        return obstacles
    }

    /// If any grant is missing, only the missing grants are listed.
    private static func standInProblems(in promotion: Promotion) -> [String] {
        let missingGrants = promotion.decision.drills.flatMap { drill in
            promotion.applicable.configuration.missingGrants(in: drill.profile, for: drill.classes)
        }
        if !missingGrants.isEmpty { return missingGrants }
        // The gate may still object to a single case, for example because its run could reach outside hosts.
        return messages(in: promotion.decision, withRemedy: .realComponentOrGrant)
    }

    private static func messages(in decision: Decision, withRemedy remedy: Obstacle.Remedy) -> [String] {
        let obstacles = decision.drills.flatMap(\.cases).flatMap(\.obstacles)
        return obstacles.filter { $0.remedy == remedy }.map(\.message)
    }

    /// Lists the reasons why new evidence could not be signed and committed for CI.
    private static func publishingObstacles(in promotion: Promotion, key: SigningKey?) -> [String] {
        let trustedKeys = promotion.applicable.keys
        // A project without trusted keys commits no evidence, so nothing can prevent a commit.
        guard !trustedKeys.isEmpty else { return [] }
        var obstacles: [String] = []
        let isKeyTrusted = key.map { trustedKeys.contains($0.publicKey) } ?? false
        let needsEvidence = !promotion.decision.drills.isEmpty
        if needsEvidence, !isKeyTrusted {
            let problem = key == nil ? "missing" : "not a key of \(GateConfiguration.keysFolder)"
            obstacles.append(
                "\(SigningKey.standardPath()) is \(problem), so CI "
                    + "would not accept the evidence: put a trusted key there, or name one in DRILL_KEY")
        }
        // Evidence that may contain data from a backup of production must not be committed.
        return obstacles + promotion.folders.compactMap(\.backupOutputProblem)
    }

    /// Drills use the working trees, so their verdicts count only if those match the commits that the gate judges.
    private static func workingTreeObstacles(in promotion: Promotion) throws -> [String] {
        let changed = promotion.lab.changed
        var obstacles: [String] = []
        let containsBase = changed.repository.isAncestor(changed.base, of: "HEAD")
        if !containsBase {
            obstacles.append(
                "\(changed.baseName) has commits that the change lacks: git merge \(changed.baseName)")
        }
        for member in repositoriesToDrill(in: promotion) {
            // Only one repository contains the change. All others must have their base checked out.
            let containsChange = member.repository.path == changed.repository.path
            if let problem = try checkoutProblem(of: member, mustBeAtBase: !containsChange) {
                obstacles.append(problem)
            }
        }
        return obstacles
    }

    private static func checkoutProblem(of member: LabRepositories.Member, mustBeAtBase: Bool) throws
        -> String?
    {
        let path = member.repository.path
        guard let checkedOutTree = WorkingTree.committedContent(of: path) else {
            let files = uncommittedFiles(in: path).inBrackets
            return "\(path) has files that are not committed\(files): commit or stash them"
        }
        guard mustBeAtBase else { return nil }
        // This repository does not contain the change, so its `head` is the same commit as its base.
        let baseTree = try member.repository.treeID(at: member.head)
        if checkedOutTree == baseTree { return nil }
        return "\(path) differs from \(member.baseName): git -C \(path) switch --detach \(member.baseName)"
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
                    "\(replaced.standIn ?? "nothing") stands in for \(replaced.component), which does not count for class \(changeClass): "
                        + "grant it in \(GateConfiguration.policyFile)")
            }
        }
        return messages
    }
}
