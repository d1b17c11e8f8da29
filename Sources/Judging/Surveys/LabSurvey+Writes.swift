/// What the visit needs to know of the rows that an app writes and shows.
extension LabSurvey {
    private var userData: [Item] {
        items.filter { $0.kind == .keyspace || ($0.kind == .table && $0.isTableOfTheUser) }
    }

    /// For each table or set of keys whose content differs in a later survey, by its id, how many entries it has gained.
    package func growth(until later: LabSurvey) -> [String: Int] {
        let earlier = itemsByID
        return later.userData.reduce(into: [:]) { growth, new in
            let old = earlier[new.id]
            guard old?.count != new.count || old?.rows != new.rows else { return }
            growth[new.id] = (new.count ?? 0) - (old?.count ?? 0)
        }
    }

    /// The ids of the tables that have more rows in a later survey.
    package func grownTables(until later: LabSurvey) -> Set<String> {
        Set(growth(until: later).filter { $0.value > 0 }.keys)
    }

    /// The ids of its tables and sets of keys.
    package var idsOfUserData: Set<String> { Set(userData.map(\.id)) }

    /// Whether a later survey has a row unchanged, in the columns that both have; one of its cells names the row.
    package func keepsRow(
        of table: String, whose column: String, has checksum: UInt32, until later: LabSurvey
    )
        -> Bool
    {
        func row(of table: Item, in columns: [String]) -> UInt32? {
            guard let names = Cells([column], of: table), let cells = Cells(columns, of: table) else {
                return nil
            }
            return names.rows.first { names.hasOnly(checksum, in: $0) }.map { cells[$0] }
        }
        return items(.table).filter { $0.name == table }.contains { old in
            guard let new = later.items.first(where: { $0.kind == .table && $0.id == old.id }) else {
                return false
            }
            let shared = (old.columns ?? []).filter { new.columns?.contains($0) == true }
            return row(of: old, in: shared).map { $0 == row(of: new, in: shared) } ?? false
        }
    }
}
