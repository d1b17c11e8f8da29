package import DrillLab
package import Evidence
package import Runbooks

extension DrillCase {
    /// The bad-night variants of this case.
    ///
    /// A variant that cannot run is included too, so that the report can show it as skipped and say why.
    package var variants: [DrillCase] { night.variants(of: name).map { with($0) } }

    /// Returns for each step the variant that starts over after it; these run only if the user selects them by name.
    func variantsForEachStep(in runbook: Runbook, of row: RecoveryMap.Row) throws -> [DrillCase] {
        let section = try runbook.section(titled: row.section, drill: drill, case: name)
        return section.steps.indices.map { index in
            with(NightVariant(.startedOver, of: name, afterStep: index + 1))
        }
    }
}

extension Verdict.BadNight {
    package init(_ variant: NightVariant) {
        self.init(
            of: variant.plainCase, variant: variant.kind.rawValue, afterStep: variant.afterStep)
    }
}
