import Basics

/// The rows of one database that have come back with new ids, and the rows that still point to their old ids.
struct Renumbering {
    private(set) var tables: [RenumberedTable]
    private let pointers: Pointers

    /// Returns nil unless a table with a generated id seems to have lost rows.
    init?(_ versions: [(old: LabSurvey.Item, new: LabSurvey.Item)], churn: Churn) {
        func seemsDamaged(_ old: LabSurvey.Item, _ new: LabSurvey.Item) -> Bool {
            guard old.keys?.id != nil, old.rows != new.rows else { return false }
            return RowComparison(from: old, to: new, ignoring: churn.changes[old.id] ?? .init())?.lost ?? 0
                > 0
        }
        let damaged = Set(versions.filter { seemsDamaged($0.old, $0.new) }.map(\.old.id))
        guard !damaged.isEmpty else { return nil }
        tables = versions.filter(\.old.isTableOfTheUser).map { RenumberedTable(from: $0.old, to: $0.new) }
        pointers = Pointers(among: tables)
        // A row can be found only after the row that it points to, so each pass may find more.
        var hasFoundRows = true
        while hasFoundRows {
            hasFoundRows = false
            for index in tables.indices where tables[index].mayHaveRowsToFind {
                let table = tables[index]
                // Rows that come and go by themselves have new ids too.
                guard table.id == nil || damaged.contains(table.old.id) else { continue }
                let pairs = bestPairs(in: table)
                tables[index].accept(pairs)
                if !pairs.isEmpty { hasFoundRows = true }
            }
        }
    }

    private var renumbered: [RenumberedTable] { tables.filter { !$0.newIDs.isEmpty } }

    /// The certain pointers must have followed their rows; any other one has if that finds more rows.
    private func bestPairs(in table: RenumberedTable) -> [Int: Int] {
        var translation: RenumberedTable.Translation = [:]
        var guesses: [(column: String, newIDs: [UInt32: UInt32])] = []
        for target in renumbered {
            for (column, certainty) in pointers.columns(of: table, pointingTo: target) {
                if certainty == .certain {
                    translation[column] = target.newIDs
                } else {
                    guesses.append((column, target.newIDs))
                }
            }
        }
        var best = table.pairs(translating: translation)
        for (column, newIDs) in guesses {
            let extended = translation.merging([column: newIDs]) { first, _ in first }
            let pairs = table.pairs(translating: extended)
            guard pairs.count > best.count else { continue }
            best = pairs
            translation = extended
        }
        return best.isEmpty ? table.pairs(translating: [:]) : best
    }

    var findings: [SurveyComparison.ItemFinding] { renumbered.flatMap(findings) }

    private func findings(about target: RenumberedTable) -> [SurveyComparison.ItemFinding] {
        var findings: [SurveyComparison.ItemFinding] = []
        var unclear: [String] = []
        for table in tables {
            for (column, certainty) in pointers.columns(of: table, pointingTo: target) {
                let rows = table.rows(stillPointingTo: target.newIDs, in: column)
                if certainty == .certain, rows > 0 {
                    let change = ItemChange.stalePointers(rows, column: column, to: target.old.name)
                    findings.append(.init(item: table.old, changes: [change]))
                } else if rows > 0 || table.columns.isEmpty {
                    unclear.append("\(table.old.name).\(column)")
                }
            }
        }
        guard !unclear.isEmpty else { return findings }
        let change = ItemChange.newIDs(target.newIDs.count)
        return findings + [.init(item: target.old, changes: [change], doubt: .pointers(unclear))]
    }
}
