/// Tells which columns of a database point to the rows of a table, also where no foreign key says so.
struct Pointers {
    enum Certainty { case certain, possible }

    /// The checksums of NULL, `0` and `-1`, which point to no row; MariaDB's reader puts `=` before a value.
    private static let noRow: Set<UInt32> = [Cells.null, 0xF4DB_DF21, 0x0DE8_6AED, 0x302D_482A, 0xA206_F504]
    /// The checksums of `1`.
    private static let yes: Set<UInt32> = [0x83DC_EFB7, 0x7AEF_5A7B]
    private static let wordsForID: Set<String> = ["id", "fk", "rowid", "ref", "uuid"]

    private let idsByTable: [String: Set<UInt32>]
    /// The names of the tables by their last words, such as `llx_menus` by `menu`.
    private let tablesBySubject: [String?: [String]]

    init(among tables: [RenumberedTable]) {
        idsByTable = Dictionary(tables.map { ($0.old.name, $0.oldIDs) }) { first, _ in first }
        tablesBySubject = Dictionary(grouping: tables.map(\.old.name), by: Self.subject)
    }

    /// The columns of `table` that have, or may have, one of the ids that `target` has replaced.
    func columns(of table: RenumberedTable, pointingTo target: RenumberedTable) -> [(String, Certainty)] {
        guard table.old.count != 0 else { return [] }
        let isLarge = table.columns.isEmpty
        let columns = isLarge ? table.old.columns ?? [] : table.columns
        return columns.filter { $0 != table.old.keys?.id }.compactMap { column in
            let values = isLarge ? nil : Set(table.oldValues(of: column)).subtracting(Self.noRow)
            guard values?.contains(where: { target.newIDs[$0] != nil }) != false else { return nil }
            if let declared = table.old.keys?.targets[column] {
                return declared == target.old.name ? (column, .certain) : nil
            }
            return certainty(that: column, with: values, pointsTo: target.old.name).map { (column, $0) }
        }
    }

    /// `values` is nil for a table that is too large for checksums of its cells.
    private func certainty(that column: String, with values: Set<UInt32>?, pointsTo target: String)
        -> Certainty?
    {
        func hasAllValues(_ table: String) -> Bool { values?.isSubset(of: idsByTable[table] ?? []) != false }
        let named = Self.subject(of: column).flatMap { tablesBySubject[$0] } ?? []
        if named.contains(target) { return named.count == 1 ? .certain : .possible }
        if named.contains(where: hasAllValues) { return nil }
        let isNamedLikeID = !Self.wordsForID.isDisjoint(with: Self.words(in: column))
        guard let values else { return isNamedLikeID ? .possible : nil }
        let isSwitch = values.isSubset(of: Self.yes) && !isNamedLikeID
        if hasAllValues(target) { return isSwitch ? nil : .possible }
        // Such a column may point to several tables.
        return isNamedLikeID && !idsByTable.keys.contains(where: hasAllValues) ? .possible : nil
    }

    /// The last word that says what a name is about, in the singular: `menu` for `fk_menu`, `menuId` and `menus`.
    private static func subject(of name: String) -> String? {
        words(in: name).last { !wordsForID.contains($0) }?.replacing(/(ies|es|s|e|y)$/, with: "")
    }

    private static func words(in name: String) -> [String] {
        name.matches(of: /[A-Z]?[a-z]+|[A-Z]+/).map { $0.output.lowercased() }
    }
}
