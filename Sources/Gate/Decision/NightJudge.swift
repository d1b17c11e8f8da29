import Evidence
import Runbooks
import StrictYAML

/// Looks for the verdicts on the variants of a case's bad night.
struct NightJudge: Sendable {
    /// The variants that apply to the change's own cases, each with its row.
    private let variants: [(row: RecoveryMap.Row, name: String)]

    /// Derives the variants of some rows.
    ///
    /// - Parameter checks: The change's own cases, by profile; one without a manifest has no variants.
    init(of rows: [RecoveryMap.Row], checks: [String: ManifestChecks]) throws {
        variants = try rows.flatMap { row in
            try row.cases.flatMap { name -> [NightVariant] in
                guard let entries = checks[row.profile]?.entries(drill: row.drill, case: name) else {
                    return []
                }
                return try NightTerms(drill: entries.drill, case: entries.case).variants(of: name)
            }.filter { $0.obstacle == nil }.map { (row, $0.name) }
        }
    }

    /// The state of each variant of a row's cases.
    func findings(of row: RecoveryMap.Row, by judge: (_ case: String) -> DrillFinding.Case) -> [DrillFinding
        .Case]
    {
        variants.filter { $0.row == row }.map {
            var found = judge($0.name)
            found.isVariant = true
            return found
        }
    }
}
