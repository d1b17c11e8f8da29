import DrillManifest
package import Runbooks

extension MapCheck {
    /// Returns for each drill whether its last verdict is still valid for the current text of its section.
    ///
    /// - Parameter profile: The profile whose drills are wanted; nil means all profiles.
    /// - Throws: `DrillError` if a row of the map matches no section of the runbook, or several. Without this error,
    ///   the row's drill would silently be missing from the result.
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
