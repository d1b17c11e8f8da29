/// Finds the losses of one item between two surveys.
///
/// Additions do not count.
struct ItemComparison {
    let old: LabSurvey.Item
    let new: LabSurvey.Item
    let ignoring: Churn.Changes
    /// The comparison of the rows; nil if the item has no rows, or is so large that the survey has only counted them.
    let rows: RowComparison?
    /// The comparison of a text file's lines; nil unless the content has changed and is allowed to change.
    private(set) var lines: RowComparison?

    /// Compares one item of an earlier survey with the same item of a later survey.
    ///
    /// - Parameter ignoring: The parts of the item that may differ, such as those that change by themselves.
    init(old: LabSurvey.Item, new: LabSurvey.Item, ignoring: Churn.Changes = .init()) {
        self.old = old
        self.new = new
        self.ignoring = ignoring
        rows = RowComparison(from: old, to: new, ignoring: ignoring)
        // A file whose content may change must still keep its lines, except for those that change by themselves.
        let hasAllowedContentChange =
            ignoring.aspects.contains(.content) && old.facts["content"] != new.facts["content"]
        if hasAllowedContentChange, let oldLines = old.lines, let newLines = new.lines {
            lines = RowComparison(from: oldLines, to: newLines, ignoring: ignoring)
        }
    }

    func alsoIgnoring(_ aspects: [Aspect]) -> ItemComparison {
        var extendedMask = ignoring
        extendedMask.aspects.formUnion(aspects)
        return extendedMask == ignoring ? self : ItemComparison(old: old, new: new, ignoring: extendedMask)
    }

    /// This comparison without the columns in which quiet runs update any cell.
    var ignoringChangingColumns: ItemComparison {
        let changingColumns = (ignoring.updatedKeys ?? [:]).keys
        return alsoIgnoring(changingColumns.map { Aspect.column($0.name) })
    }

    /// All changes of the item, except for those that ``ignoring`` leaves out.
    var changes: [ItemChange] {
        var allChanges: [ItemChange] = []
        if let lostRows { allChanges.append(lostRows) }
        if let lines, lines.lost > 0 { allChanges.append(otherLines(lines.lost)) }
        if let repeatedRows { allChanges.append(repeatedRows) }
        if let was = old.position, let now = new.position, now < was {
            allChanges.append(.behind(was: was, now: now))
        }
        allChanges += changedFacts
        // If the second survey could not read the item, its `states` and `parts` are empty although nothing may be lost.
        // So they are compared only if the item was read, or if its large size was the only obstacle.
        if new.doubt == nil || new.isOnlyCounted {
            allChanges += lostStates
            allChanges += changedParts
        }
        return allChanges.filter { !ignoring.aspects.contains($0.aspect) }
    }

    /// The loss of rows or lines; nil if none is gone.
    ///
    /// Unlike ``changes``, it also counts the rows and lines that disappear by themselves in a healthy lab.
    var goneRows: ItemChange? {
        if let lines, lines.gone > 0 { return otherLines(lines.gone) }
        guard let had = old.count, let has = new.count else { return nil }
        guard has >= had else { return .fewer(had: had, has: has) }
        guard let rows, rows.gone > 0 else { return nil }
        return .otherRows(min(rows.gone, had), of: had, columns: [])
    }

    /// Whether the item was too large for its content to be read, in either survey.
    var isOnlyCounted: Bool { old.isOnlyCounted || new.isOnlyCounted }

    /// Whether either survey has not read all of the item's content.
    var isReadOnlyInPart: Bool { old.doubt != nil || new.doubt != nil || isOnlyCounted }

    /// The reason why this comparison cannot prove that the item is restored; nil if it can.
    var doubt: SurveyComparison.Doubt? {
        if let reason = old.doubt ?? new.doubt { return .unread(reason) }
        if isOnlyCounted { return .onlyCounted }
        return showsContent ? nil : .rewritten
    }

    /// Whether enough of the content was compared and found unchanged.
    ///
    /// For example, it is not enough if only the heading of a text file has stayed the same.
    var showsContent: Bool {
        // A file or a folder that a program rewrites has only one digest for all of its content.
        if old.isWhole { return old.about["digest"] != nil && old.about["digest"] == new.about["digest"] }
        guard let lines, let oldLineCount = old.lines?.values.count else {
            return old.facts["content"] == new.facts["content"]
        }
        // Lines that change by themselves are ignored. There may be as many of them as there are compared lines, or
        // `fewLines` if that is more. But the whole file must not be ignored.
        let comparedLines = oldLineCount - lines.masked
        let mostMaskedLines = comparedLines > 0 ? max(comparedLines, Self.fewLines) : 0
        return lines.lost == 0 && lines.masked <= mostMaskedLines
    }

    /// The number of lines that may change by themselves even if they are most of a file, as in a status file.
    private static let fewLines = 5

    private var lostRows: ItemChange? {
        guard let had = old.count, let has = new.count else { return nil }
        let lost = rows?.lost ?? (had - has)
        guard lost > 0 else { return nil }
        guard has >= had else { return .fewer(had: had, has: has) }
        return .otherRows(min(lost, had), of: had, columns: rows?.columns ?? [])
    }

    private var repeatedRows: ItemChange? {
        guard !ignoring.aspects.contains(.rows), let oldRows = old.rows, let newRows = new.rows else {
            return nil
        }
        let repeats = oldRows.count(repeatedIn: newRows)
        return repeats > 0 ? .repeated(repeats) : nil
    }

    private var changedFacts: [ItemChange] {
        guard old.facts != new.facts else { return [] }
        var factChanges: [ItemChange] = []
        for (name, was) in old.facts.sorted(by: <) {
            guard let now = new.facts[name], now != was else { continue }
            factChanges.append(.otherFact(name, was: was, now: now))
        }
        return factChanges
    }

    private var lostStates: [ItemChange] {
        old.states.filter { !new.states.contains($0) }.map(ItemChange.lostState)
    }

    private var changedParts: [ItemChange] {
        var partChanges: [ItemChange] = []
        for (name, digest) in old.parts.sorted(by: <) where new.parts[name] != digest {
            partChanges.append(new.parts[name] == nil ? .lostPart(name) : .otherPart(name))
        }
        return partChanges
    }

    /// Returns the change which says that `count` lines of this file are missing or different.
    private func otherLines(_ count: Int) -> ItemChange {
        .otherLines(
            count, had: old.lines?.values.count ?? 0, has: new.lines?.values.count ?? 0,
            isJSON: old.isJSON == true)
    }
}
