/// Limits how much of an item may be left out of a comparison because it changes by itself (docs/survey.md).
package enum MaskLimit {
    /// The number of rows or files that may always be left out, even if they are all that an item has.
    ///
    /// This lets a small table of counters pass.
    package static let few = 20

    static func isExceeded(by count: Int, of total: Int) -> Bool { count > max(total / 2, few) }
}

/// Rows, cells or files that differ and also change in quiet runs, but are too many to be excused.
struct Masked: Sendable, Equatable {
    private let count: Int
    private let total: Int
    /// The noun for the counted things, such as `row` or `file`.
    private let member: String
    /// The columns whose cells differ; empty if whole rows or files differ.
    let columns: [String]

    /// Records that `count` of `total` things differ, or returns nil if they are few enough to be ignored (``MaskLimit``).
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
    /// Describes the rows or cells that differ, if they are more than the ``MaskLimit`` allows; otherwise nil.
    ///
    /// Use it only if ``changes`` is empty. Each row that differs was then ignored, because it also changes by itself.
    var masked: Masked? {
        guard let oldRows = old.rows, let newRows = new.rows, !ignoring.aspects.contains(.rows) else {
            return nil
        }
        let changedCount = oldRows.count(missingFrom: newRows)
        guard let wholeRows = Masked(changedCount, of: oldRows.values.count, old.kind.member) else {
            return nil
        }
        let comparedColumns = old.columns(comparedDespite: ignoring)
        // Too many whole rows differ. If the single cells are known, the limit applies to each column separately.
        guard let table = TableChanges(from: old, to: new, in: comparedColumns) else { return wholeRows }

        let total = table.key.rows.count
        if let missingRows = Masked(table.gone.count, of: total, "row") { return missingRows }
        let changedCells = table.updated.mapValues { rows in rows.count + table.gone.count }
        let overLimit = changedCells.filter { _, count in MaskLimit.isExceeded(by: count, of: total) }
        return Masked(overLimit.values.max() ?? 0, of: total, "row", in: overLimit.keys.sorted())
    }
}

extension Impact {
    /// A finding for each folder that cannot be checked, because too many of its damaged files are not compared.
    ///
    /// Files that come and go in a healthy lab, as in a queue, are not compared. The ``MaskLimit`` says how many of them
    /// the case may damage. If a folder over that limit is inside another one, only the outer folder is reported.
    var maskedFolders: [SurveyComparison.ItemFinding] {
        let files = first.values.filter { file in file.kind == .file && !file.looksLikeCacheOrBackup }
        let maskedFiles = files.filter(isMaskedFile)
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

    /// Whether the case has changed a file that is not compared, because it comes and goes by itself.
    private func isMaskedFile(_ file: LabSurvey.Item) -> Bool {
        let isChangedOrGone = last[file.id]?.facts["content"] != file.facts["content"]
        guard isChangedOrGone else { return false }
        let comesAndGoesByItself = churn.isPassing(file)
        guard comesAndGoesByItself else { return false }
        let mustBeRestored = !excuses(file)
        return mustBeRestored && isSurelyHit(file)
    }

    /// Counts how many of `files` each folder contains, including its subfolders; the result is indexed by the folder's id.
    private func countByFolder(_ files: [LabSurvey.Item]) -> [String: Int] {
        var counts: [String: Int] = [:]
        for file in files {
            for id in folderIDs(around: file) { counts[id, default: 0] += 1 }
        }
        return counts
    }

    /// Returns the ids of all folders that contain an item, the nearest first.
    private func folderIDs(around item: LabSurvey.Item) -> [String] {
        var ids: [String] = []
        var current = item
        while let folder = enclosingFolder(of: current) {
            ids.append(folder.id)
            current = folder
        }
        return ids
    }

    /// Returns the folder that directly contains an item, or else the outermost folder or volume around it, or else nil.
    private func enclosingFolder(of item: LabSurvey.Item) -> LabSurvey.Item? {
        if let id = item.folderID, let folder = first[id] { return folder }
        guard let id = item.parentID else { return nil }
        return first[id]
    }
}

extension SurveyComparison.ItemFinding {
    /// The number of cells, rows or lines that differ.
    ///
    /// Other damage, such as a lost or emptied file, counts as more than ``MaskLimit/few``.
    var extent: Int {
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
