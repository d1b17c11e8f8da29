import Basics

/// One row for each database, volume and data folder of a lab: how it is backed up, and whether a drill restored it.
package struct DataTable: Sendable {
    /// Why production could lose some data for good; the worst comes first.
    package enum Gap: Comparable, Sendable {
        case notSaved
        case notKnown
        /// It names some of what is missing.
        case savedInPart(String)
        case onSameMachine
        case notScheduled
        /// Both are in seconds.
        case tooRare(pause: Double, allowed: Double)

        package var words: String {
            switch self {
            case .notSaved: "no job saves it"
            case .notKnown: "it is not known what saves it"
            case .savedInPart(let missing): "its copy lacks \(missing)"
            case .onSameMachine: "no copy outlives its volume and its machine"
            case .notScheduled: "no schedule is known for its copy"
            case .tooRare(let pause, let allowed):
                "its copy can be \(pause.asPause) old, but only \(allowed.asPause) may be lost"

            }
        }
    }

    package struct Row: Sendable, Equatable {
        package let data: String, savedBy: String, copyIsOn: String, restoredIn: String
        package let gap: Gap?
        /// The manifest's reason for living with the gap.
        package var acceptance: String?

        package init(data: String, savedBy: String, copyIsOn: String, restoredIn: String, gap: Gap?) {
            self.data = data
            self.savedBy = savedBy
            self.copyIsOn = copyIsOn
            self.restoredIn = restoredIn
            self.gap = gap
        }

        package var isOpenGap: Bool { gap != nil && acceptance == nil }
    }

    package let profile: String
    /// The rows, with the worst gap first; empty if ``isKnown`` is false.
    package let rows: [Row]
    /// The lines below the table: each gap, the data that has no row, and what to do.
    package let footnotes: [String]
    /// False if the lab could not be read.
    package let isKnown: Bool

    /// - Parameter rows: Nil if the lab could not be read.
    package init(profile: String, rows: [Row]?, remarks: [String]) {
        self.profile = profile

        isKnown = rows != nil
        self.rows = (rows ?? []).sorted { one, other in
            guard one.gap != other.gap else { return one.data < other.data }
            return one.gap.map { gap in other.gap.map { gap < $0 } ?? true } ?? false
        }
        footnotes = Self.footnotes(on: self.rows, remarks: remarks)
    }

    package var result: Verdict.Result {
        rows.contains(where: \.isOpenGap) ? .failed : isKnown ? .passed : .unproven
    }

    /// The headings and the rows; empty if there is no row.
    package var cells: [[String]] {
        guard !rows.isEmpty else { return [] }
        return [["DATA", "SAVED BY", "COPY IS ON", "RESTORED IN"]]
            + rows.map { [$0.data, $0.savedBy, $0.copyIsOn, $0.restoredIn].map(\.withoutControls) }
    }

    private static func footnotes(on rows: [Row], remarks: [String]) -> [String] {
        let gaps = rows.compactMap { row in
            row.gap.map { gap in
                row.acceptance.map { "accepted: \(row.data): \(gap.words) (\($0))" }
                    ?? "gap: \(row.data): \(gap.words)"
            }
        }
        let next = rows.first(where: \.isOpenGap).map {
            "next: A gap fails a game day. Close it, or accept it under `production` in the manifest: "
                + "`acceptedGaps: {\"\($0.data)\": YOUR REASON}`"
        }
        // The marks of a quote stay, since the report must drop it.
        return (gaps + remarks + [next].compactMap(\.self)).map { $0.replacing("\n", with: " ") }
    }
}
