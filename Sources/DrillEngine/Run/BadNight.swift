package import Evidence
package import Runbooks

extension DrillCase {
    /// The variants of its bad night, with those that are only listed.
    package var variants: [DrillCase] {
        let none = NightVariant.Kind.allCases.map {
            NightVariant($0, of: name, obstacle: "the profile's cases are written in Swift")
        }
        return (night?.variants(of: name) ?? none).map(with)
    }

    /// The variants in which the operator starts over after only one step; they run only if they are named.
    func singleBreaks(in runbook: Runbook, of row: RecoveryMap.Row) throws -> [DrillCase] {
        guard night != nil else { return [] }
        return try runbook.section(titled: row.section, drill: drill, case: name).steps.indices.map {
            with(NightVariant(.startedOver, of: name, afterStep: $0 + 1))
        }
    }
}

extension Verdict.BadNight {
    package init(_ variant: NightVariant) {
        self.init(
            of: variant.plainCase, variant: variant.kind.rawValue, afterStep: variant.afterStep)
    }
}
