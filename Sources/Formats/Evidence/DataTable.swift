/// One row for each database, volume and data folder of a lab: what would be lost with it, and what was proven.
package struct DataTable: Sendable {
    package struct Row: Sendable, Equatable {
        /// The worst first.
        package enum Standing: Comparable, Sendable {
            case notSaved, notKnown, onSameMachine, notRestored, restored
        }

        package let data: String, savedBy: String, copyIsOn: String, restoredIn: String
        package let standing: Standing

        package init(data: String, savedBy: String, copyIsOn: String, restoredIn: String, standing: Standing)
        {
            self.data = data
            self.savedBy = savedBy
            self.copyIsOn = copyIsOn
            self.restoredIn = restoredIn
            self.standing = standing
        }
    }

    package let profile: String
    /// The worst first.
    package let rows: [Row]
    /// What has no row, or could not be seen, in sentences.
    package let remarks: [String]

    package init(profile: String, rows: [Row], remarks: [String]) {
        self.profile = profile
        self.remarks = remarks
        self.rows = rows.sorted { ($0.standing, $0.data) < ($1.standing, $1.data) }
    }

    /// The headings and the rows; empty if there is no row.
    package var cells: [[String]] {
        guard !rows.isEmpty else { return [] }
        return [["DATA", "SAVED BY", "COPY IS ON", "RESTORED IN"]]
            + rows.map { [$0.data, $0.savedBy, $0.copyIsOn, $0.restoredIn].map(\.withoutControls) }
    }
}
