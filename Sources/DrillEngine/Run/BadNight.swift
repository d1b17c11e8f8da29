package import Evidence
package import Runbooks

extension [DrillCase] {
    /// Each of these cases, followed by its variants.
    ///
    /// - Throws: An error if the map has no row for a drill, or the runbook no section for that row.
    package func withVariants(in profile: any Profile, by map: RecoveryMap) throws -> [DrillCase] {
        let runbook = try profile.runbook()
        return try flatMap { one in
            guard let terms = one.night else {
                let obstacle = "the cases of profile \(profile.name) are written in Swift"
                return [one]
                    + NightVariant.Kind.allCases.map { one.with(.init($0, of: one.name, obstacle: obstacle)) }
            }
            let title = try map.row(profile: profile.name, drill: one.drill).section
            let section = try runbook.section(titled: title, drill: one.drill, case: one.name)
            return [one] + terms.variants(of: one.name, following: section).map(one.with)
        }
    }

    /// These cases, of which only the first starts over in each place of the same steps.
    ///
    /// - Parameter canRun: Whether the provider can represent a case, so that others may rely on it.
    package func sharingRuns(canRun: (DrillCase) -> Bool) -> [DrillCase] {
        var first: [NightVariant.Interruption: DrillCase] = [:]
        for one in reversed() where canRun(one) {
            if let place = one.variant?.interruption { first[place] = one }
        }
        var seen: Set<DrillCase> = []
        return map { one in
            guard let other = one.variant?.interruption.flatMap({ first[$0] }), other != one else {
                return one
            }
            let obstacle =
                "\(other.drill) / \(other.plain.name) follows the same steps, and starts over for it"
            return one.with(NightVariant(.startedOver, of: one.plain.name, obstacle: obstacle))
        }.filter { seen.insert($0).inserted }
    }
}

extension Verdict.BadNight {
    package init(_ variant: NightVariant) {
        self.init(
            of: variant.plainCase, variant: variant.kind.rawValue, afterStep: variant.interruption?.done)
    }
}
