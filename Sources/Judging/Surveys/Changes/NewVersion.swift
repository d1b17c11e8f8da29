/// Tells the cell in which an app or a migration tool notes its version from a value that is overwritten.
struct NewVersion: Sendable {
    private let edits: SourceEdits?
    /// The ids of the databases in which a table is new or has another definition.
    private let migrated: Set<String>

    init(edits: SourceEdits?, from earlier: [String: LabSurvey.Item], to last: LabSurvey) {
        self.edits = edits
        migrated = Set(last.items(.table).filter { earlier[$0.id]?.parts != $0.parts }.compactMap(\.parentID))
    }

    /// The column that has got a new version, if nothing else has happened to this row; otherwise nil.
    ///
    /// A version is a text or a whole number. It goes from a value that the base's source has to the one that the change
    /// puts in its place.
    func column(ofRow row: Int, in old: LabSurvey.Item, becoming new: LabSurvey.Item) -> String? {
        let names = old.columns(sharedWith: new).filter { old.keys?.times.contains($0) != true }
        let before = names.compactMap { Cells([$0], of: old) }
        let after = names.compactMap { Cells([$0], of: new) }
        guard let oldRows = Cells(names, of: old), let newRows = Cells(names, of: new) else { return nil }
        let kept = Set(oldRows.rows.map { oldRows[$0] })
        for candidate in newRows.rows where !kept.contains(newRows[candidate]) {
            let changed = names.indices.filter { before[$0][row] != after[$0][candidate] }
            guard changed.count == 1, let index = changed.first, after[index][candidate] != Cells.empty,
                old.rules?.types[names[index]]?.contains(/(?i)int|char|text|json|^$/) != false
            else { continue }
            let isInSource = edits?.replaces(
                before[index].only(in: row), with: after[index].only(in: candidate))
            if isInSource == true || isOfOtherProgram(old, new) { return names[index] }
        }
        return nil
    }

    /// An image from elsewhere has no source here, but its version has a table to itself and changes with the schema.
    private func isOfOtherProgram(_ old: LabSurvey.Item, _ new: LabSurvey.Item) -> Bool {
        old.count == 1 && new.count == 1 && (old.columns?.count ?? 0) <= 2
            && old.parentID.map(migrated.contains) == true && edits?.namedTables.contains(old.name) == false
    }
}
