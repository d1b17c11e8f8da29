package import Evidence
package import Runbooks

extension DrillCase {
    /// The bad-night variants of this case.
    ///
    /// A variant that cannot run is included too, so that the report can show it as skipped and say why.
    package var variants: [DrillCase] {
        let unsupported = NightVariant.Kind.allCases.map { kind in
            NightVariant(kind, of: name, obstacle: "the profile's cases are written in Swift")
        }
        let nightVariants = night?.variants(of: name) ?? unsupported
        return nightVariants.map { variant in with(variant) }
    }

    /// Returns for each step the variant that starts over after it; these run only if the user selects them by name.
    func variantsForEachStep(in runbook: Runbook, of row: RecoveryMap.Row) throws -> [DrillCase] {
        let supportsBadNight = night != nil
        guard supportsBadNight else { return [] }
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
