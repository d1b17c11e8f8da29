package import Evidence
package import Runbooks

extension DrillCase {
    /// The bad-night variants of this case, including variants that cannot run and are only listed.
    package var variants: [DrillCase] {
        // A profile that is written in Swift has no manifest, and so no `night`. Its variants are only listed.
        let unsupported = NightVariant.Kind.allCases.map { kind in
            NightVariant(kind, of: name, obstacle: "the profile's cases are written in Swift")
        }
        let nightVariants = night?.variants(of: name) ?? unsupported
        return nightVariants.map { variant in with(variant) }
    }

    /// Returns one bad-night variant for each step of the section.
    ///
    /// In the variant for step 2, for example, the operator stops once, after step 2, and begins again at step 1. These
    /// variants run only if the user selects them by name.
    func singleBreaks(in runbook: Runbook, of row: RecoveryMap.Row) throws -> [DrillCase] {
        guard night != nil else { return [] }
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
