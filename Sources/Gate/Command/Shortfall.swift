import DrillManifest
package import Evidence
package import Foundation
import Runbooks

/// What the evidence folder lacks for a change, as `drillctl gate --run` needs to know it.
package struct Shortfall {
    /// One verdict that is missing.
    package struct Item: Sendable, Equatable {
        package enum Kind: Sendable { case apply, control, fidelityGate, drill }

        package let kind: Kind
        package let profile: String
        /// The drill or the fidelity gate.
        package let name: String
        /// The drill's case, or that of `Apply` unless it is the plain one; empty for the others.
        package let `case`: String
        /// For `Apply`, how the change is applied.
        package let changeCase: ChangeCase
        /// How long it took when it last had a result, in seconds.
        package let lastSeconds: Double?
        /// Whether its last try has shown that it needs machines which enforce a memory limit.
        package let needsLimits: Bool
    }

    package let items: [Item]
    /// What would keep the gate from accepting the change whatever is run, each with what to do.
    package private(set) var obstacles: [String]
    private let promotion: Promotion

    /// The commit that the change is compared with.
    package var base: String { promotion.lab.changed.base }
    /// The project's top folder.
    package var project: String { promotion.lab.project.repository.path }
    /// Whether the base trusts a key, so that evidence can count in CI.
    package var isSigned: Bool { !promotion.keys.isEmpty }

    init(of promotion: Promotion, key: SigningKey?) throws {
        self.promotion = promotion
        let decision = promotion.decision
        items = decision.drills.flatMap { Self.items(of: $0, in: promotion) }
        let lasting = decision.drills.flatMap(\.cases).flatMap(\.obstacles).filter {
            $0.remedy == .restoreControls
        }
        let ungranted = decision.drills.flatMap {
            promotion.configuration.ungranted(in: $0.profile, for: $0.classes)
        }
        // Only a verdict tells whether a stand-in can represent its kind of fault.
        let unfaithful = decision.drills.flatMap(\.cases).flatMap(\.obstacles).filter {
            $0.remedy == .faithfulness
        }
        obstacles = decision.reasons
        for words in (lasting + (ungranted.isEmpty ? unfaithful : [])).map(\.words) + ungranted
        where !obstacles.contains(words) {
            obstacles.append(words)
        }
        if let digest = promotion.missingApproval?.digest { obstacles.append(Supply.approve(digest)) }
        if isSigned, !decision.drills.isEmpty, key.map({ promotion.keys.contains($0.publicKey) }) != true {
            obstacles.append(
                "\(SigningKey.standardPath()) is "
                    + "\(key == nil ? "missing" : "not a key of \(GateConfiguration.keysFolder)"), so CI "
                    + "would not accept the evidence: put a trusted key there, or name one in DRILL_KEY")
        }
        if isSigned { obstacles += promotion.folders.compactMap(\.backupOutputProblem) }
        if !items.isEmpty { obstacles += try Self.misplaced(in: promotion) }
    }

    /// Commits the evidence folders to the evidence branch; returns whether there was something new.
    ///
    /// - Parameter screen: Gets the files that are new to the branch, and throws if they must not be on it.
    package func publish(signedBy key: SigningKey?, screen: ([URL]) throws -> Void) throws -> Bool {
        guard let key, promotion.keys.contains(key.publicKey) else { return false }
        return try promotion.folders.reversed().map {
            try EvidenceBranch(of: promotion.lab.changed.repository)
                .publish($0, signedBy: key, trusting: promotion.sealers, screen: screen)
        }.contains(true)
    }

    private static func items(of finding: DrillFinding, in promotion: Promotion) -> [Item] {
        let kind: Item.Kind =
            finding.section != nil ? .drill : finding.drill == Verdict.applySuite ? .apply : .fidelityGate
        return finding.cases.flatMap { one in
            let name = kind == .drill || one.changeCase != .plain ? one.name : ""
            let tries = promotion.verdicts.filter {
                $0.profile == finding.profile && $0.drill == finding.drill
                    && (kind != .drill || $0.case == name)
                    && $0.changeCase.afterDrill == one.changeCase.afterDrill
            }
            let last = tries.last { $0.result != .unproven }
            let cures: [(Item.Kind, [Obstacle.Remedy])] = [
                (.control, [.control, .signControl]), (kind, [.drill, .sign]),
            ]
            return cures.compactMap { kind, remedies in
                one.obstacles.first { remedies.contains($0.remedy) }.map { _ in
                    Item(
                        kind: kind, profile: finding.profile, name: finding.drill, case: name,
                        changeCase: one.changeCase,
                        lastSeconds: last?.seconds, needsLimits: tries.last?.cause == .memoryLimit)
                }
            }
        }
    }

    /// Says which working trees are not as the gate will want them; a drill takes them as they are.
    private static func misplaced(in promotion: Promotion) throws -> [String] {
        let changed = promotion.lab.changed
        let project = promotion.lab.project
        var found: [String] = []
        if !changed.repository.isAncestor(changed.base, of: "HEAD") {
            found.append(
                "\(changed.baseName) has commits that the change lacks: git merge \(changed.baseName)")
        }
        let clones = Set(promotion.decision.drills.map(\.profile)).flatMap {
            promotion.clones[$0, default: [:]].values
        }
        let members = Dictionary(([changed, project] + clones).map { ($0.repository.path, $0) }) { $1 }
        for (path, member) in members.sorted(by: { $0.key < $1.key }) {
            guard let content = WorkingTree.committedContent(of: path) else {
                let files =
                    (try? Git(in: path).entries(["status", "--porcelain", "-z", "--no-renames", "-uall"]))
                    ?? []
                let names = files.map { String($0.dropFirst("XY ".count)) }.inBrackets
                found.append("\(path) has files that are not committed\(names): commit or stash them")
                continue
            }
            if path != changed.repository.path, try content != member.repository.content(at: member.head) {
                found.append(
                    "\(path) differs from \(member.baseName): git -C \(path) switch --detach \(member.baseName)"
                )
            }
        }
        return found
    }
}

extension GateConfiguration {
    /// Says which stand-ins of a profile matter for some classes, and have no valid grant for them.
    fileprivate func ungranted(in profile: String, for classes: [ChangeClass]) -> [String] {
        (standIns[profile]?.components ?? []).filter { $0.kind != .same }.flatMap { part in
            classes.filter { changeClass in
                part.changeClasses.contains(changeClass)
                    && !policy.grants.contains {
                        $0.component == part.component && $0.classes.contains(changeClass)
                            && $0.covers(part.standIn) && $0.expires >= Day(Date())
                    }
            }.map {
                "\(part.standIn ?? "nothing") stands in for \(part.component), which does not count for class \($0): "
                    + "grant it in \(GateConfiguration.policyFile)"
            }
        }
    }
}
