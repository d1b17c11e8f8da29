import DrillManifest
package import Runbooks

extension MapCheck {
    /// Whether the last verdicts of a profile's drills, or of all drills, hold for the present text of their sections.
    ///
    /// - Throws: `DrillError` if a row does not name exactly one section, because its drill would be missing from the
    ///   result and seem up to date.
    package func standings(ofProfile profile: String?) throws -> [DrillStanding] {
        let rows = map.rows.filter { profile == nil || $0.profile == profile }
        if let row = rows.first(where: { !sectionProblems(of: $0).isEmpty }) {
            throw DrillError(
                "\(map.name):\(row.line): the runbook of \(row.profile) has no section \"\(row.section)\", or several",
                next: "drillctl map check")
        }
        return standings().filter { profile == nil || $0.row.profile == profile }
    }
}
