import Evidence
import Runbooks
import StrictYAML

/// Knows which bad-night variants each case has, so that the gate can require a verdict for each variant.
struct BadNightJudge: Sendable {
    /// The names of the runnable bad-night variants, each with its drill's row in the map.
    private let variants: [(row: RecoveryMap.Row, name: String)]

    /// `checks` has each profile's cases after the change; a profile without a manifest has no variants.
    init(of rows: [RecoveryMap.Row], checks: [String: ManifestChecks]) throws {
        var variants: [(row: RecoveryMap.Row, name: String)] = []
        for row in rows {
            guard let manifest = checks[row.profile] else { continue }
            for caseName in row.cases {
                let names = try Self.runnableVariants(
                    ofCase: caseName, inDrill: row.drill, definedBy: manifest)
                variants += names.map { (row: row, name: $0) }
            }
        }
        self.variants = variants
    }

    private static func runnableVariants(
        ofCase name: String, inDrill drill: String, definedBy manifest: ManifestChecks
    ) throws -> [String] {
        guard let entries = manifest.entries(drill: drill, case: name) else { return [] }
        let allVariants = try NightTerms(drill: entries.drill, case: entries.case).variants(of: name)
        return allVariants.filter { $0.obstacle == nil }.map(\.name)
    }

    func variantNames(of row: RecoveryMap.Row) -> [String] {
        variants.filter { $0.row == row }.map(\.name)
    }
}
