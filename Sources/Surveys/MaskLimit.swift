/// Limits how much of an item a quiet run may excuse (docs/survey.md).
package enum MaskLimit {
    /// So many rows or files may change by themselves even if they are all there is, as in a table of counters.
    package static let few = 20

    static func isExceeded(by count: Int, of total: Int) -> Bool { count > max(total / 2, few) }
}

/// Rows, cells or files that differ, and of which quiet runs would excuse too many.
struct Masked: Sendable, Equatable {
    private let count: Int, total: Int, member: String
    /// Empty if whole rows or files differ.
    let columns: [String]

    /// Nil within the limit.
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
    /// What differs in most rows of an item that has no finding.
    var masked: Masked? {
        guard let was = old.rows, let now = new.rows, !ignoring.aspects.contains(.rows),
            let whole = Masked(was.count(missingFrom: now), of: was.values.count, old.kind.member)
        else { return nil }
        guard let table = TableChanges(from: old, to: new, in: old.columns(comparedDespite: ignoring)) else {
            return whole
        }
        let total = table.key.rows.count
        let columns = table.updated.mapValues { $0.count + table.gone.count }.filter {
            MaskLimit.isExceeded(by: $1, of: total)
        }
        return Masked(table.gone.count, of: total, "row")
            ?? Masked(columns.values.max() ?? 0, of: total, "row", in: columns.keys.sorted())
    }
}

extension Impact {
    /// The highest folders of which most files were hit and differ, and are among those that come and go.
    var maskedFolders: [SurveyComparison.ItemFinding] {
        let files = first.values.filter { $0.kind == .file && $0.looksLike == nil }
        let differing = files.filter {
            last[$0.id]?.facts["content"] != $0.facts["content"] && churn.isPassing($0) && !excuses($0)
                && isSurelyHit($0)
        }
        guard differing.count > MaskLimit.few else { return [] }
        func counts(_ some: [LabSurvey.Item]) -> [String: Int] {
            Dictionary(some.flatMap(folders).map { ($0, 1) }, uniquingKeysWith: +)
        }
        let totals = counts(files)
        let found = counts(differing).sorted(by: <).compactMap { id, count -> SurveyComparison.ItemFinding? in
            guard let folder = first[id], let masked = Masked(count, of: totals[id, default: 0], "file")
            else { return nil }
            return .init(item: folder, doubt: .masked(masked))
        }
        let ids = Set(found.map(\.item.id))
        return found.filter { ids.isDisjoint(with: folders(around: $0.item)) }
    }

    private func folders(around item: LabSurvey.Item) -> [String] {
        let chain = sequence(first: item) { one in
            one.folderID.flatMap { first[$0] } ?? one.parentID.flatMap { first[$0] }
        }
        return chain.dropFirst().map(\.id)
    }
}

extension SurveyComparison.ItemFinding {
    /// How many cells, rows or lines differ; a file that is lost or emptied is more than a few.
    var extent: Int {
        changes.map { change in
            switch change {
            case .fewer(let had, let has): had - has
            case .otherRows(let count, _, let columns): count * max(1, columns.count)
            case .otherLines(let count, _, _, _), .repeated(let count): count
            default: change.gravity <= .damage ? MaskLimit.few + 1 : 1
            }
        }.max() ?? 0
    }

    var isMasked: Bool { if case .masked = doubt { true } else { false } }
}
