import Evidence
import Runbooks
import StrictYAML

/// Knows which bad-night variants each case has, so that the gate can require a verdict for each variant.
struct BadNightJudge: Sendable {
    /// Each bad-night variant that can run: its name, and the map's row that lists the original case.
    private let variants: [(row: RecoveryMap.Row, name: String)]

    /// Derives the bad-night variants of all cases in these rows of the map.
    ///
    /// - Parameter checks: Each profile's cases as they are after the change. A profile without a manifest has no variants.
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

    /// Returns the names of the bad-night variants of all cases in a row of the map.
    func variantNames(of row: RecoveryMap.Row) -> [String] {
        variants.filter { $0.row == row }.map(\.name)
    }
}
