/// Several labs describe one production: one may have the data, and another the jobs that save it.
extension DataTable {
    /// The same tables, in which data that several labs have is judged once: by its best copy and its smallest loss budget.
    package static func joined(_ tables: [DataTable]) -> [DataTable] {
        tables.map { table in
            guard table.isKnown else { return table }
            var rows: [Row] = []
            var remarks = table.remarks
            for var row in table.rows {
                let views = tables.compactMap { other in
                    (other.profile == table.profile ? row : other.twin(of: row, in: table)).map {
                        (profile: other.profile, row: $0)
                    }
                }
                if let best = views.min(by: { $0.row.isSafer(than: $1.row) }), best.profile != table.profile {
                    remarks.append(
                        "\(row.data) is in the table of profile \(best.profile), as \(best.row.data).")
                } else {
                    row.lossBudget = views.compactMap(\.row.lossBudget).min()
                    row.statedPause = views.compactMap(\.row.statedPause).min()
                    rows.append(row)
                }
            }
            return DataTable(
                profile: table.profile, rows: rows, remarks: remarks, acceptedGaps: table.acceptedGaps)
        }
    }

    /// The names of the databases in a built-in base's PostgreSQL, which stands in for a server of production.
    package var databasesOfStandIn: [String] {
        rows.filter(\.isOnStandIn).compactMap {
            $0.name.wholeMatch(of: /database ([^\/]+)/).map { String($0.1) }
        }
    }

    /// This table's row for the data of another table's row; nil if either table has several that may be it.
    private func twin(of row: Row, in other: DataTable) -> Row? {
        let found = rows.filter(row.isSameData)
        return found.count == 1 && other.rows.count(where: found[0].isSameData) == 1 ? found[0] : nil
    }
}

extension DataTable.Row {
    /// The data without its place, such as `database shop`.
    fileprivate var name: Substring { data.drop { $0 != ":" }.dropFirst(2) }

    /// A folder that needs no copy in one lab says nothing about what another lab has in it.
    fileprivate func isSameData(as other: Self) -> Bool {
        [self, other].allSatisfy { !$0.defects.isEmpty || $0.pause != nil }
            && (data == other.data || name == other.name && (isOnStandIn || other.isOnStandIn))
    }

    /// A lab that has accepted its gaps has settled the matter, unless another lab has no gap at all.
    fileprivate func isSafer(than other: Self) -> Bool {
        guard isOpenGap == other.isOpenGap else { return other.isOpenGap }
        guard defects.first != other.defects.first else {
            return pause ?? .infinity < other.pause ?? .infinity
        }
        guard let worst = defects.first else { return true }
        return other.defects.first.map { worst > $0 } ?? false
    }
}
