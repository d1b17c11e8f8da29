/// Whether a drill's last verdict in the map still holds for the present text of its section.
package struct DrillStanding: Sendable, Hashable {
    /// How the last verdict relates to the present text.
    package enum State: Sendable, Hashable {
        /// The last verdict is for this text, and passed.
        case current
        /// The text was edited after the last verdict.
        case edited
        /// The last verdict is for this text, and did not pass.
        case notPassed
        /// There is no verdict yet.
        case neverDrilled
    }

    /// The drill's row.
    package let row: RecoveryMap.Row
    /// The section with its present text.
    package let section: Section
    /// The runbook's path, for messages.
    package let path: String

    /// Whether the last verdict still holds.
    package var state: State {
        guard let digest = row.sectionSHA256, row.lastVerdict != nil else { return .neverDrilled }
        guard digest == section.sha256 else { return .edited }
        return row.lastVerdict == "passed" ? .current : .notPassed
    }

    /// Whether the section has to be drilled again before its text can be relied on.
    package var isStale: Bool { state != .current }

    /// Whether the map's verdict takes precedence over another one.
    ///
    /// It does if it is for the section's present text, and the other one is older or for another text.
    package func outweighs(text digest: String, at minute: String) -> Bool {
        guard row.sectionSHA256 == section.sha256, row.lastVerdict != nil else { return false }
        return digest != section.sha256 || minute < row.date ?? ""
    }

    /// Why it is stale, or that it is not, in a few words.
    package var reason: String {
        let date = row.date.map { " on \($0)" } ?? ""
        return switch state {
        case .current: "passed\(date) with this text"
        case .edited: "edited since its last verdict (\(row.lastVerdict ?? "?")\(date))"
        case .notPassed: "\(row.lastVerdict ?? "?")\(date) with this text"
        case .neverDrilled: "has no verdict yet"
        }
    }
}
