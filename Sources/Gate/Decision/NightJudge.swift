import Evidence
import Runbooks
import StrictYAML

/// Looks for the verdicts on the variants of a case's bad night.
struct NightJudge: Sendable {
    /// The variants that apply to the change's own cases, each with its row.
    private let variants: [(row: RecoveryMap.Row, variant: NightVariant)]

    /// Derives the variants of some rows.
    ///
    /// - Parameter checks: The change's own cases, by profile; one without a manifest has no variants.
    init(
        of rows: [RecoveryMap.Row], checks: [String: ManifestChecks],
        section: (RecoveryMap.Row, _ case: String) -> Section?
    ) throws {
        variants = try rows.flatMap { row in
            try row.cases.flatMap { name -> [NightVariant] in
                guard let entries = checks[row.profile]?.entries(drill: row.drill, case: name),
                    let section = section(row, name)
                else { return [] }
                return try NightTerms(drill: entries.drill, case: entries.case)
                    .variants(of: name, following: section)
            }.filter { $0.obstacle == nil }.map { (row, $0) }
        }
    }

    /// The state of each variant of a row's cases.
    ///
    /// Any case that follows the same steps may have started over for the others, but not for one that has failed there.
    func findings(
        of row: RecoveryMap.Row, by judge: (RecoveryMap.Row, _ case: String) -> DrillFinding.Case
    ) -> [DrillFinding.Case] {
        var seen: Set<NightVariant.Interruption> = []
        return variants.filter { $0.row == row }.compactMap { _, variant in
            var found = judge(row, variant.name)
            found.isVariant = true
            guard let place = variant.interruption else { return found }
            let alike = variants.filter { $0.row.profile == row.profile && $0.variant.interruption == place }
            found.needsOwnRun = found.hasFailed && alike.count > 1
            guard !found.hasFailed else { return found }
            guard seen.insert(place).inserted else { return nil }
            if alike.contains(where: { judge($0.row, $0.variant.name).obstacles.isEmpty }) {
                found.obstacles = []
            }
            return found
        }
    }
}
