/// Limits how many rows or files a comparison may ignore as changing by themselves (docs/reference/survey.md).
package enum MaskLimit {
    /// Up to this many rows or files may always be ignored.
    ///
    /// So a small table of counters passes, even if all its rows change.
    package static let few = 20

    static func isExceeded(by count: Int, of total: Int) -> Bool { count > max(total / 2, few) }
}

/// Says that a comparison had to ignore too many rows or files to prove anything.
///
/// For example, 90 of 100 rows differ, but quiet runs change those rows too. ``MaskLimit`` sets the limit.
struct Masked: Sendable, Equatable {
    private let count: Int
    private let total: Int
    private let member: String
    /// The columns whose cells differ; empty if whole rows or files differ.
    let columns: [String]

    /// Returns nil if `count` is within the ``MaskLimit``.
    ///
    /// - Parameter member: The noun for the counted things, such as `row` or `file`.
    init?(_ count: Int, of total: Int, _ member: String, in columns: [String] = []) {
        guard MaskLimit.isExceeded(by: count, of: total) else { return nil }
        self.count = count
        self.total = total
        self.member = member
        self.columns = columns
    }

    var words: String {
        let cells = columns.isEmpty ? "" : " in \(columns.joined(separator: ", "))"
        return "\(count) of its \(total) \(member)s differ\(cells), but they also change without a fault"
    }
}

extension ItemComparison {
    /// How many of the item's rows differ, if they are too many to ignore (``MaskLimit``); otherwise nil.
    ///
    /// Use this only if ``changes`` is empty. It assumes that each differing row was ignored as changing by itself.
    var masked: Masked? {
        guard let oldRows = old.rows, let newRows = new.rows, !ignoring.aspects.contains(.rows) else {
            return nil
        }
        let changedCount = oldRows.count(missingFrom: newRows)
        guard let wholeRows = Masked(changedCount, of: oldRows.values.count, old.kind.member) else {
            return nil
        }
        let comparedColumns = old.columns(comparedDespite: ignoring)
        // Too many whole rows differ. But a small table also has a checksum for each cell, which allows a finer check.
        // Such a table is accepted if no single column has more changed cells than `MaskLimit` allows.
        guard let table = TableChanges(from: old, to: new, in: comparedColumns) else { return wholeRows }

        let total = table.key.rows.count
        if let missingRows = Masked(table.gone.count, of: total, "row") { return missingRows }
        let changedCells = table.updated.mapValues { rows in rows.count + table.gone.count }
        let overLimit = changedCells.filter { _, count in MaskLimit.isExceeded(by: count, of: total) }
        return Masked(overLimit.values.max() ?? 0, of: total, "row", in: overLimit.keys.sorted())
    }
}

extension Impact {
    /// One finding for each folder in which the case has damaged too many temporary files.
    ///
    /// Damage to temporary files, as in a mail queue, is normally ignored. If most files of a folder are ignored in
    /// this way (``MaskLimit``), nothing proves that the folder is restored. Its subfolders are not reported again.
    var maskedFolders: [SurveyComparison.ItemFinding] {
        let files = first.values.filter { file in file.kind == .file && !file.looksLikeCacheOrBackup }
        let maskedFiles = files.filter(isDamagedTemporaryFile)
        guard maskedFiles.count > MaskLimit.few else { return [] }

        let totals = countByFolder(files)
        var findings: [SurveyComparison.ItemFinding] = []
        for (id, count) in countByFolder(maskedFiles).sorted(by: <) {
            guard let folder = first[id], let masked = Masked(count, of: totals[id, default: 0], "file")
            else {
                continue
            }
            findings.append(SurveyComparison.ItemFinding(item: folder, doubt: .masked(masked)))
        }
        let reportedIDs = Set(findings.map(\.item.id))
        return findings.filter { reportedIDs.isDisjoint(with: folderIDs(around: $0.item)) }
    }

    private func isDamagedTemporaryFile(_ file: LabSurvey.Item) -> Bool {
        let contentAfterRecovery = last[file.id]?.facts["content"]
        let isRestored = contentAfterRecovery == file.facts["content"]
        if isRestored { return false }
        let comesAndGoesByItself = churn.isPassing(file)
        guard comesAndGoesByItself else { return false }
        let needsNoRestore = excuses(file)
        if needsNoRestore { return false }
        let wasDamagedByFault = isSurelyHit(file)
        return wasDamagedByFault
    }

    private func countByFolder(_ files: [LabSurvey.Item]) -> [String: Int] {
        var counts: [String: Int] = [:]
        for file in files {
            for id in folderIDs(around: file) { counts[id, default: 0] += 1 }
        }
        return counts
    }

    private func folderIDs(around item: LabSurvey.Item) -> [String] {
        var ids: [String] = []
        var current = item
        while let folder = enclosingFolder(of: current) {
            ids.append(folder.id)
            current = folder
        }
        return ids
    }

    private func enclosingFolder(of item: LabSurvey.Item) -> LabSurvey.Item? {
        if let id = item.folderID, let folder = first[id] { return folder }
        guard let id = item.parentID else { return nil }
        return first[id]
    }
}

extension SurveyComparison.ItemFinding {
    /// The size of the finding's largest change, in cells, rows or lines.
    ///
    /// Callers accept a size of up to ``MaskLimit/few``. Serious damage without a number, such as a deleted file,
    /// counts as one more than that, so it is never accepted.
    package var extent: Int {
        let extents: [Int] = changes.map { change in
            switch change {
            case .fewer(let had, let has): had - has
            case .otherRows(let count, _, let columns): count * max(1, columns.count)
            case .otherLines(let count, _, _, _), .repeated(let count): count
            default: change.gravity <= .damage ? MaskLimit.few + 1 : 1
            }
        }
        return extents.max() ?? 0
    }

    var isMasked: Bool { if case .masked = doubt { true } else { false } }
}
