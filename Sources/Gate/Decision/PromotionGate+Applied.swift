import Basics
import Evidence
import Runbooks

/// What follows from the verdict of `Apply`; it only adds to what the rules require.
extension PromotionGate {
    /// A check with the obstacle that a person's approval removes, if it needs one.
    func awaitingApproval(_ check: DrillFinding) -> DrillFinding {
        guard !check.toApprove.isEmpty, !isOutcomeApproved else { return check }
        var waiting = check
        let words = "a person has to approve this: \(check.toApprove.joined(separator: "; "))"
        waiting.cases[0].obstacles.append(Obstacle(words: words, remedy: .approval))
        return waiting
    }

    /// The drills that restore what the applied changes have touched, and that no class requires.
    func restoringDrills(after checks: [DrillFinding], besides required: [DrillFinding]) -> [DrillFinding] {
        checks.flatMap { check in
            configuration.map.rows.filter { $0.profile == check.profile }.compactMap { row -> DrillFinding? in
                guard let data = check.counted?.change?.restoringDrills[row.drill],
                    !required.contains(where: {
                        ($0.profile, $0.drill, $0.section) == (row.profile, row.drill, row.section)
                    })
                else { return nil }
                var found = finding(row, for: check.classes)
                found.touchedData = data
                return found
            }
        }
    }

    /// Says which classes only `Apply` covers, although their files could not take effect, as a provider's DNS zone cannot.
    func uncovered(by checks: [DrillFinding], touches: [Classification.Touch]) -> [String] {
        checks.flatMap { check in
            let others = checks.filter { $0.profile == check.profile && $0.drill != check.drill }.flatMap(
                \.classes)
            let drilled = configuration.map.rows.filter { $0.profile == check.profile }.flatMap(
                \.changeClasses)
            let materials = configuration.profiles[check.profile]?.materials
            let paths = check.unappliedFiles.flatMap { [$0, materials?.path($0) ?? $0] }
            return touches.filter {
                check.classes.contains($0.changeClass) && !(others + drilled).contains($0.changeClass)
                    && paths.contains($0.path)
            }.map {
                "\($0.path) did not take effect in the lab, and class \($0.changeClass) has no drill in "
                    + "\(GateConfiguration.mapFile); for DNS at a provider, require the gate Plan (docs/plan.md)"
            }
        }.distinct
    }
}

extension DrillFinding {
    /// The verdict of `Apply`, if it counts.
    fileprivate var counted: ProvenVerdict? {
        cases.prefix(1).first { $0.obstacles.allSatisfy { $0.remedy == .approval } }?.applied
    }

    /// The files that production gets, and that could not take effect in the lab.
    fileprivate var unappliedFiles: [String] {
        counted?.change?.notApplied.filter { $0.reason != nil }.map(\.path) ?? []
    }

    /// What a person must approve of an applied change: its declared losses, or that nothing of it could be applied.
    var toApprove: [String] {
        guard let counted, let change = counted.change else { return [] }
        let losses =
            change.count(of: .declared) > 0 ? change.mayDiffer.sorted().map { "`\($0)` may be lost" } : []
        return losses
            + (counted.cause == .notApplied ? unappliedFiles.map { "\($0) could not be applied" } : [])
    }
}
