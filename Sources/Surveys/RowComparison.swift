/// Which rows, keys or lines an item has lost, beyond those that change by themselves.
struct RowComparison {
    /// Changed rows that no quiet run has changed, and that pass since quiet runs change about as many others.
    struct Allowance {
        var column: String?
        let changed: Int, limit: Int

        func words(for item: LabSurvey.Item) -> String {
            let label = column.map { item.label(of: .column($0)) } ?? item.label
            let members = item.isJSON == true ? "values" : "\(item.kind.member)s"
            return "Quiet runs change different \(members) of `\(label)` each time. "
                + "So up to \(limit) may differ, and this case has changed \(changed). Damage to so few is not noticed."
        }
    }

    /// The rows of a table that were found again by their key, and have other values.
    struct Rewrite: Sendable, Equatable {
        let rows: Int
        let columns: [String]
        /// How many other rows of that table were not found again.
        let missingRows: Int
    }

    /// Nil unless single cells are known, and some of them have changed.
    private(set) var rewrite: Rewrite?
    /// The number of rows that are gone or different.
    private(set) var lost = 0
    /// The columns in which rows differ; empty if a row is missing.
    private(set) var columns: [String] = []
    /// How many are gone, whether or not they count as lost.
    private(set) var gone = 0
    /// The number of rows that are not compared, because quiet runs change them.
    private(set) var masked = 0
    private(set) var allowances: [Allowance] = []

    /// Compares whole rows, where an update looks like one row that is gone and one that is new.
    init(from was: Checksums, to now: Checksums, ignoring churn: Churn.Changes) {
        let lasting = churn.lastingRows?.shared(with: was) ?? was
        lost = lasting.count(missingFrom: now)
        masked = was.values.count - lasting.values.count
        gone = max(0, was.values.count - now.values.count)
        guard lost > 0, gone == 0, let replaced = churn.replacedRows else { return }
        // A counter has another checksum in each sandbox, and is still the same row.
        let seen = SeenRows(replaced.map { $0.shared(with: was) })
        guard seen.differEachTime,
            let allowance = seen.allowance(for: was.count(missingFrom: now), among: was.values.count)
        else { return }
        lost = 0
        allowances = [allowance]
    }

    /// Compares single cells where they are known; nil if the rows were only counted.
    init?(from old: LabSurvey.Item, to new: LabSurvey.Item, ignoring churn: Churn.Changes) {
        guard let was = old.rows, let now = new.rows else { return nil }
        self.init(from: was, to: now, ignoring: churn)
        let compared = old.columns(comparedDespite: churn)
        guard lost > 0 || masked > 0, let table = TableChanges(from: old, to: new, in: compared) else {
            return
        }
        gone = table.gone.count
        guard lost > 0 else { return }

        let passing = Self.passingRows(of: old, churn)
        let missing = Set(table.gone).subtracting(passing)
        var different: Set<Int> = []
        var rewrittenColumns: [String] = []
        for column in compared {
            let updated = table.updated[column, default: []].filter { !passing.contains($0) }
            let rows = unexplained(updated, in: column, of: old, churn)
            if !rows.isEmpty { rewrittenColumns.append(column) }
            different.formUnion(rows)
        }
        if missing.isEmpty { columns = rewrittenColumns }
        if !different.isEmpty {
            rewrite = Rewrite(rows: different.count, columns: rewrittenColumns, missingRows: missing.count)
        }
        lost = min(lost, missing.count + different.count)
    }

    private static func passingRows(of table: LabSurvey.Item, _ churn: Churn.Changes) -> Set<Int> {
        (churn.lastingKeys ?? [:]).reduce(into: []) { rows, entry in
            guard let key = Cells(entry.key, of: table) else { return }
            let lasting = Set(entry.value.values)
            rows.formUnion(key.rows.filter { !lasting.contains(key[$0]) })
        }
    }

    /// The updated rows whose cell in this column does not change by itself.
    private mutating func unexplained(
        _ updated: [Int], in column: String, of table: LabSurvey.Item, _ churn: Churn.Changes
    ) -> [Int] {
        let known = (churn.updatedKeys ?? [:]).filter { $0.key.name == column }.compactMap {
            column, readings in
            Cells(column.key, of: table).map { (key: $0, seen: SeenRows(Array(readings))) }
        }
        let rows = updated.filter { row in !known.contains { $0.seen.all.contains($0.key[row]) } }
        guard !rows.isEmpty else { return [] }
        let possible = known.compactMap { key, seen in
            let hasOtherRows = !seen.all.isSubset(of: key.rows.map { key[$0] })
            return seen.differEachTime || seen.keepGrowing || hasOtherRows
                ? seen.allowance(for: updated.count, among: key.rows.count) : nil
        }
        guard var allowance = possible.min(by: { $0.limit < $1.limit }) else { return rows }
        allowance.column = column
        allowances.append(allowance)
        return []
    }
}

/// The rows that the readings of quiet runs have found changed.
private struct SeenRows {
    /// How many more may change by chance, which matters where only a few do.
    private static let slack = 3

    /// Each different finding, the smallest first.
    private let readings: [Set<UInt32>]
    let all: Set<UInt32>

    init(_ found: [Checksums]) {
        readings = Set(found.map { Set($0.values) }).filter { !$0.isEmpty }.sorted { $0.count < $1.count }
        all = Set(readings.joined())
    }

    /// Whether a row has changed in one reading, and not in another that has at least as many.
    var differEachTime: Bool { zip(readings, readings.dropFirst()).contains { !$0.isSubset(of: $1) } }

    /// A single step is no trend: a boot or a request may always change the same further row.
    var keepGrowing: Bool { readings.count > 2 }

    /// Allows as many rows as would change at random in twice the time, but not all; nil if more have changed.
    func allowance(for changed: Int, among total: Int) -> RowComparison.Allowance? {
        guard let most = readings.last?.count else { return nil }
        let always = readings.count > 1 ? readings.reduce(all) { $0.intersection($1) }.count : 0
        let further = (most - always) * max(0, total - most) / max(1, total - always)
        let limit = min(most + further + Self.slack, max(most, total - 1))
        return changed <= limit ? .init(changed: changed, limit: limit) : nil
    }
}
