package import Evidence
package import Runbooks

extension DrillCase {
    /// The bad-night variants of this case.
    ///
    /// A variant that cannot run is included too, so that the report can show it as skipped and say why.
    package var variants: [DrillCase] {
        // `night` has the case's bad-night settings from `profile.yml`. A case can also be defined in Swift code
        // instead. It then has no such settings, and none of its variants can run.
        let unsupported = NightVariant.Kind.allCases.map { kind in
            NightVariant(kind, of: name, obstacle: "the profile's cases are written in Swift")
        }
        let nightVariants = night?.variants(of: name) ?? unsupported
        return nightVariants.map { variant in with(variant) }
    }

    /// Returns one bad-night variant for each step of the section.
    ///
    /// In the variant for step 2, for example, the operator stops after step 2, and begins again at step 1. These
    /// variants run only if the user selects them by name.
    ///
    /// - Parameter row: The drill's row in RECOVERY_MAP.md, which names the section.
    func variantsForEachStep(in runbook: Runbook, of row: RecoveryMap.Row) throws -> [DrillCase] {
        // `night` has the case's bad-night settings from `profile.yml`. A case that is defined in Swift code has none.
        let supportsBadNight = night != nil
        guard supportsBadNight else { return [] }
        let section = try runbook.section(titled: row.section, drill: drill, case: name)
        return section.steps.indices.map { index in
            with(NightVariant(.startedOver, of: name, afterStep: index + 1))
        }
    }
}

extension Verdict.BadNight {
    /// Describes a bad-night variant for the verdict.
    package init(_ variant: NightVariant) {
        self.init(
            of: variant.plainCase, variant: variant.kind.rawValue, afterStep: variant.afterStep)
    }
}
