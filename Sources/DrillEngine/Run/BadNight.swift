package import Evidence
package import Runbooks

extension DrillCase {
    /// The bad-night variants of this case, including variants that cannot run and are only listed.
    package var variants: [DrillCase] {
        // `night` is nil if the profile is written in Swift. Its variants then cannot run, and are listed as skipped.
        let unsupported = NightVariant.Kind.allCases.map { kind in
            NightVariant(kind, of: name, obstacle: "the profile's cases are written in Swift")
        }
        let nightVariants = night?.variants(of: name) ?? unsupported
        return nightVariants.map { variant in with(variant) }
    }

    /// Returns one bad-night variant for each step of the section.
    ///
    /// In the variant for step 2, for example, the operator stops once, after step 2, and begins again at step 1. These
    /// variants run only if the user selects them by name. A profile without a manifest has none of them.
    ///
    /// - Parameter row: The drill's row in RECOVERY_MAP.md, which names the section.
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
    /// Describes a bad-night variant for the verdict.
    package init(_ variant: NightVariant) {
        self.init(
            of: variant.plainCase, variant: variant.kind.rawValue, afterStep: variant.afterStep)
    }
}
