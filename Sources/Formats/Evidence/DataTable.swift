import Basics
import Foundation

/// One row for each database, volume and data folder of a lab: how it is backed up, and whether a drill restored it.
package struct DataTable: Sendable {
    /// Why production could lose some data for good; the worst comes first.
    package enum Gap: Comparable, Hashable, Sendable {
        case notSaved
        case notKnown
        /// It names some of what is missing.
        case savedInPart(String)
        case onSameMachine
        case inSameStorage
        case notScheduled
        /// Both are in seconds.
        case tooRare(pause: Double, allowed: Double)
        case notRestored

        package var words: String {
            switch self {
            case .notSaved: "no job saves it"
            case .notKnown: "it is not known what saves it"
            case .savedInPart(let missing): "its copy lacks \(missing)"
            case .onSameMachine: "no copy outlives its volume and its machine"
            case .inSameStorage: "its copy is in Longhorn too"
            case .notScheduled: "no schedule is known for its copy"
            case .tooRare(let pause, let allowed):
                "its copy can be \(pause.asPause) old, but only \(allowed.asPause) may be lost"
            case .notRestored: "no drill restores a copy of its job"
            }
        }
    }

    package struct Row: Sendable {
        package let data: String, savedBy: String, copyIsOn: String, restoredIn: String
        /// What is wrong with its copy, however often that is made; the worst comes first.
        let defects: [Gap]
        /// The longest time between two copies, in seconds; nil if that is not known, or it needs no copy.
        let pause: Double?
        /// The seconds of writes that its drills may lose.
        package var lossBudget: Double?
        /// The manifest's `backupEvery`, in seconds.
        package var statedPause: Double?
        /// Whether it is on a machine of a built-in base, so that production has it on a machine of any name.
        package var isOnStandIn = false
        /// The manifest's reasons for living with some of its gaps.
        fileprivate(set) var acceptances: [Gap: String] = [:]

        package init(
            data: String, savedBy: String, copyIsOn: String, restoredIn: String, defects: [Gap],
            pause: Double? = nil
        ) {
            self.data = data
            self.savedBy = savedBy
            self.copyIsOn = copyIsOn
            self.restoredIn = restoredIn
            self.defects = defects.sorted()
            self.pause = pause
        }

        /// All that is wrong, so that an accepted gap hides no other; the worst comes first.
        var gaps: [Gap] {
            let day = 86_400.0
            let allowed = min(lossBudget ?? day, statedPause ?? .infinity)
            guard let pause, pause > allowed else { return defects }
            return (defects + [.tooRare(pause: pause, allowed: allowed)]).sorted()
        }

        /// The worst gap that is not accepted, or else the worst of all.
        package var gap: Gap? { gaps.first { acceptances[$0] == nil } ?? gaps.first }

        var acceptance: String? { gap.flatMap { acceptances[$0] } }

        package var isOpenGap: Bool { gap != nil && acceptance == nil }

        /// Whether an entry of `acceptedGaps` names this data and a gap.
        ///
        /// No `*` can stand for the gap, which may become a worse one. Who can do without any copy accepts each gap.
        fileprivate func has(_ gap: Gap, acceptedBy entry: String) -> Bool {
            [gap, .notSaved].contains { gap in
                let line = "\(data): \(gap.words)"
                let spelled = if case .savedInPart = gap { Gap.savedInPart("").words } else { gap.words }
                return entry == line || entry.contains(": \(spelled)") && fnmatch(entry, line, 0) == 0
            }
        }
    }

    package let profile: String
    /// The rows, with the worst gap first; empty if ``isKnown`` is false.
    package let rows: [Row]
    /// The lines below the table: each gap, the data that has no row, and what to do.
    package let footnotes: [String]
    /// False if the lab could not be read.
    package let isKnown: Bool
    let remarks: [String]
    let acceptedGaps: [(entry: String, reason: String)]

    /// - Parameter rows: Nil if the lab could not be read.
    package init(
        profile: String, rows: [Row]?, remarks: [String], acceptedGaps: [(entry: String, reason: String)] = []
    ) {
        self.profile = profile
        self.remarks = remarks
        self.acceptedGaps = acceptedGaps
        isKnown = rows != nil
        let rows = (rows ?? []).map { row in
            var judged = row
            for gap in row.gaps {
                judged.acceptances[gap] = acceptedGaps.first { row.has(gap, acceptedBy: $0.entry) }?.reason
            }
            return judged
        }
        self.rows = rows.sorted { one, other in
            guard one.gap != other.gap else { return one.data < other.data }
            return one.gap.map { gap in other.gap.map { gap < $0 } ?? true } ?? false
        }
        let needless = acceptedGaps.map(\.entry).filter { entry in
            !rows.contains { row in row.gaps.contains { row.has($0, acceptedBy: entry) } }
        }
        footnotes = Self.footnotes(
            on: self.rows,
            remarks: remarks
                + needless.map {
                    "`\($0)` under `acceptedGaps` names no data with its gap; correct or remove it."
                })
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
                + "`acceptedGaps: {\"\($0.data): \($0.gap?.words ?? "")\": YOUR REASON}`"
        }
        // The marks of a quote stay, since the report must drop it.
        return (gaps + remarks + [next].compactMap(\.self)).map { $0.replacing("\n", with: " ") }
    }
}
