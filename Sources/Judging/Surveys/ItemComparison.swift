/// Finds the losses of one item between two surveys.
///
/// Additions do not count.
struct ItemComparison {
    let old: LabSurvey.Item
    let new: LabSurvey.Item
    let ignoring: Churn.Changes
    /// The comparison of the rows; nil if the item has no rows, or is so large that the survey has only counted them.
    let rows: RowComparison?
    /// The comparison of a text file's lines; nil unless the file has changed and is allowed to change, like a log.
    private(set) var lines: RowComparison?

    init(old: LabSurvey.Item, new: LabSurvey.Item, ignoring: Churn.Changes = .init()) {
        self.old = old
        self.new = new
        self.ignoring = ignoring
        rows = RowComparison(from: old, to: new, ignoring: ignoring)
        // A file may be allowed to change, for example to grow. Its old lines are still checked.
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

    /// A copy of this comparison that also ignores self-updating columns, such as `last_login`.
    var ignoringChangingColumns: ItemComparison {
        let changingColumns = (ignoring.updatedKeys ?? [:]).keys
        return alsoIgnoring(changingColumns.map { Aspect.column($0.name) })
    }

    var changes: [ItemChange] {
        var allChanges: [ItemChange] = []
        if let lostRows { allChanges.append(lostRows) }
        if let lines, lines.lost > 0 { allChanges.append(otherLines(lines.lost)) }
        if let repeatedRows { allChanges.append(repeatedRows) }
        if let was = old.position, let now = new.position, now < was {
            allChanges.append(.behind(was: was, now: now))
        }
        allChanges += changedFacts
        // An unreadable item has no states (such as `runs`) and no parts (such as a table's triggers), so they would
        // all look lost. A very large item does have them, because the survey skips only its content.
        let wasFullyRead = new.doubt == nil
        let hasKnownStatesAndParts = wasFullyRead || new.isOnlyCounted
        if hasKnownStatesAndParts {
            allChanges += lostStates
            allChanges += changedParts
        }
        return allChanges.filter { !ignoring.aspects.contains($0.aspect) }
    }

    /// The rows or lines that are gone; nil if none is.
    ///
    /// Unlike ``changes``, this includes normal losses, such as expired sessions.
    var goneRows: ItemChange? {
        if let lines, lines.gone > 0 { return otherLines(lines.gone) }
        guard let had = old.count, let has = new.count else { return nil }
        guard has >= had else { return .fewer(had: had, has: has) }
        guard let rows, rows.gone > 0 else { return nil }
        return .otherRows(min(rows.gone, had), of: had, columns: [])
    }

    /// Whether the item was too large for its content to be read, in either survey.
    var isOnlyCounted: Bool { old.isOnlyCounted || new.isOnlyCounted }

    var isReadOnlyInPart: Bool { old.doubt != nil || new.doubt != nil || isOnlyCounted }

    /// The reason why this comparison cannot prove that the item is restored; nil if it can.
    var doubt: SurveyComparison.Doubt? {
        if let reason = old.doubt ?? new.doubt { return .unread(reason) }
        if isOnlyCounted { return .onlyCounted }
        return showsContent ? nil : .rewritten
    }

    /// Whether the comparison proves that the item has the same content as before.
    ///
    /// Lines that change by themselves are not compared. If most lines of a file are like that, the rest proves
    /// nothing.
    var showsContent: Bool {
        if old.isRewrittenByProgram {
            return old.about["digest"] != nil && old.about["digest"] == new.about["digest"]
        }
        guard let lines, let oldLineCount = old.lines?.values.count else {
            return old.facts["content"] == new.facts["content"]
        }
        let skippedLines = lines.masked
        let comparedLines = oldLineCount - skippedLines
        let mostSkippedLines = comparedLines > 0 ? max(comparedLines, Self.fewLines) : 0
        return lines.lost == 0 && skippedLines <= mostSkippedLines
    }

    /// A short file, such as a status file, may have this many lines that change by themselves.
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

    private func otherLines(_ count: Int) -> ItemChange {
        .otherLines(
            count, had: old.lines?.values.count ?? 0, has: new.lines?.values.count ?? 0,
            isJSON: old.isJSON == true)
    }
}
