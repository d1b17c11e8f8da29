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
        /// The name of the drill or the fidelity gate, or `Apply`.
        package let name: String
        /// The name of the case; empty for a fidelity gate, and for `Apply` without `--after` and without a bad night.
        package let `case`: String
        /// For `Apply`, the drill that `--after` names and the bad-night variant, if there are any.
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
    /// Whether the project has a trusted key; without one, no evidence can count in CI.
    package var isSigned: Bool { !promotion.applicable.keys.isEmpty }

    /// Lists the verdicts that the gate still needs, and the problems that new verdicts would not solve.
    ///
    /// - Parameter key: The key that would sign the new evidence.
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

    /// Lists the runs that one case still needs: its control, the case itself, both or neither.
    private static func missingItems(
        for drillCase: RequiredDrill.Case, of drill: RequiredDrill, in promotion: Promotion
    ) -> [Item] {
        let kind = kind(of: drill)
        let caseName = kind == .drill || drillCase.changeCase != .plain ? drillCase.name : ""
        let earlierRuns = promotion.verdicts.filter { verdict in
            let isSameDrill = verdict.profile == drill.profile && verdict.drill == drill.drill
            let isSameCase = kind != .drill || verdict.case == caseName
            return isSameDrill && isSameCase
                && verdict.changeCase.afterDrill == drillCase.changeCase.afterDrill
        }
        let lastWithResult = earlierRuns.last { $0.result != .unproven }
        var missingKinds: [Item.Kind] = []
        if drillCase.needs(anyOf: [.control, .signedControl]) { missingKinds.append(.control) }
        if drillCase.needs(anyOf: [.drill, .signedDrill]) { missingKinds.append(kind) }
        return missingKinds.map { missingKind in
            Item(
                kind: missingKind, profile: drill.profile, name: drill.drill, case: caseName,
                changeCase: drillCase.changeCase, lastSeconds: lastWithResult?.seconds,
                needsLimits: earlierRuns.last?.cause == .memoryLimit)
        }
    }

    private static func kind(of drill: RequiredDrill) -> Item.Kind {
        if drill.section != nil { return .drill }
        return drill.isApply ? .apply : .fidelityGate
    }

    /// Lists the reasons for the refusal that new verdicts would not remove.
    private static func decisionObstacles(in promotion: Promotion) -> [String] {
        let decision = promotion.decision
        let caseObstacles = decision.drills.flatMap(\.cases).flatMap(\.obstacles)
        let damagedControls = caseObstacles.filter { $0.remedy == .restoreControls }.map(\.message)
        var standInProblems = decision.drills.flatMap { drill in
            promotion.applicable.configuration.missingGrants(in: drill.profile, for: drill.classes)
        }
        if standInProblems.isEmpty {
            // Even with a grant in the policy, a stand-in may be unable to represent some kinds of fault. Only a verdict
            // names the kind of its fault, so this problem is taken from the judged cases.
            standInProblems = caseObstacles.filter { $0.remedy == .realComponentOrGrant }.map(\.message)
        }
        var obstacles = decision.reasons
        for message in damagedControls + standInProblems where !obstacles.contains(message) {
            obstacles.append(message)
        }
        if let digest = promotion.missingApproval?.digest { obstacles.append(NextSteps.approve(digest)) }
        return obstacles
    }

    /// Lists the reasons why new evidence could not be signed and committed for CI.
    private static func publishingObstacles(in promotion: Promotion, key: SigningKey?) -> [String] {
        let trustedKeys = promotion.applicable.keys
        // A project without trusted keys commits no evidence, so nothing can prevent a commit.
        guard !trustedKeys.isEmpty else { return [] }
        var obstacles: [String] = []
        let isKeyTrusted = key.map { trustedKeys.contains($0.publicKey) } ?? false
        if !isKeyTrusted, !promotion.decision.drills.isEmpty {
            let problem = key == nil ? "missing" : "not a key of \(GateConfiguration.keysFolder)"
            obstacles.append(
                "\(SigningKey.standardPath()) is \(problem), so CI "
                    + "would not accept the evidence: put a trusted key there, or name one in DRILL_KEY")
        }
        return obstacles + promotion.folders.compactMap(\.backupOutputProblem)
    }

    /// Returns a message for each working tree that differs from the commit that the gate judges.
    ///
    /// A drill runs with the files in the working trees. If those files differ, the drill's verdict would not count.
    private static func workingTreeObstacles(in promotion: Promotion) throws -> [String] {
        let changed = promotion.lab.changed
        var obstacles: [String] = []
        if !changed.repository.isAncestor(changed.base, of: "HEAD") {
            obstacles.append(
                "\(changed.baseName) has commits that the change lacks: git merge \(changed.baseName)")
        }
        for member in repositoriesToDrill(in: promotion) {
            let path = member.repository.path
            guard let treeID = WorkingTree.committedContent(of: path) else {
                let files = uncommittedFiles(in: path).inBrackets
                obstacles.append("\(path) has files that are not committed\(files): commit or stash them")
                continue
            }
            // The gate judges every other repository at its base, so that base must be checked out there.
            if path != changed.repository.path, try treeID != member.repository.treeID(at: member.head) {
                obstacles.append(
                    "\(path) differs from \(member.baseName): git -C \(path) switch --detach \(member.baseName)"
                )
            }
        }
        return obstacles
    }

    /// Returns the repositories that the required drills use, without duplicates and sorted by path.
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
    /// Returns a message for each stand-in of a profile that the policy does not allow for one of these classes.
    ///
    /// `parity.yml` says for which classes a stand-in matters. For each of them, the policy needs an unexpired grant.
    fileprivate func missingGrants(in profile: String, for classes: [ChangeClass]) -> [String] {
        var messages: [String] = []
        for part in components(of: profile) where part.kind != .same {
            for changeClass in classes where part.changeClasses.contains(changeClass) {
                let grants = policy.grants(for: part.standIn, replacing: part.component, in: changeClass)
                if grants.contains(where: { $0.isValid(at: Date()) }) { continue }
                messages.append(
                    "\(part.standIn ?? "nothing") stands in for \(part.component), which does not count for class \(changeClass): "
                        + "grant it in \(GateConfiguration.policyFile)")
            }
        }
        return messages
    }
}
