/// One row for each database, volume and data folder of a lab: how it is backed up, and whether a drill restored it.
package struct DataTable: Sendable {
    package struct Row: Sendable, Equatable {
        /// How safe the data is, from worst to best.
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
    /// The rows, with the worst standing first.
    package let rows: [Row]
    /// Sentences about data that has no row or could not be seen.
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
