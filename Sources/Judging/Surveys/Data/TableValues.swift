/// The checksums of a table's cells, by which the questions recognize its values on a page.
package struct TableValues: Codable, Sendable, Equatable {
    let name: String
    /// The reader of each engine prints a value in its own way.
    let engine: String
    let columns: [String]
    let cells: Checksums

    /// The tables of the user's apps that have rows, unless they are too large.
    package static func all(in survey: LabSurvey) -> [TableValues] {
        let databases = Dictionary(survey.items(.database).map { ($0.id, $0) }) { first, _ in first }
        return survey.items(.table).filter { $0.isTableOfTheUser && $0.count != 0 }.compactMap { table in
            guard let engine = table.parentID.flatMap({ databases[$0]?.about["engine"] }),
                let columns = table.columns, let cells = table.cells
            else { return nil }
            return TableValues(name: table.name, engine: engine, columns: columns, cells: cells)
        }
    }

    /// The names of the tables that have too many cells.
    package static func tooLarge(in survey: LabSurvey) -> [String] {
        survey.items(.table).filter { $0.isTableOfTheUser && $0.count ?? 0 > 0 && $0.cells == nil }.map(
            \.name)
    }
}
