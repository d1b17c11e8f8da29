import Evidence
import Runbooks
import StrictYAML

/// Knows which bad-night variants each case has, so that the gate can require a verdict for each variant.
struct BadNightJudge: Sendable {
    /// The name of each variant that applies, with the row of its case.
    private let variants: [(row: RecoveryMap.Row, name: String)]

    /// Derives the variants of all cases in these rows of the map.
    ///
    /// - Parameter checks: The cases of each profile, with the change included. A profile without a manifest has no variants.
    init(of rows: [RecoveryMap.Row], checks: [String: ManifestChecks]) throws {
        var variants: [(row: RecoveryMap.Row, name: String)] = []
        for row in rows {
            for name in row.cases {
                guard let entries = checks[row.profile]?.entries(drill: row.drill, case: name) else {
                    continue
                }
                let terms = try NightTerms(drill: entries.drill, case: entries.case)
                for variant in terms.variants(of: name) where variant.obstacle == nil {
                    variants.append((row, variant.name))
                }
            }
        }
        self.variants = variants
    }

    /// Returns the names of the variants of all cases in a row.
    func variantNames(of row: RecoveryMap.Row) -> [String] {
        variants.filter { $0.row == row }.map(\.name)
    }
}
