import Basics

/// One thing that a change has done, described with names and counts only.
package struct Effect: Sendable {
    package enum Kind: Sendable { case lost, notSeen, declared, removed, changed, added }

    package let kind: Kind
    /// The name that the report shows, such as `office: table invoices (books)`.
    package var what: String
    package var detail: String
    /// The affected item, or the first one if the effect covers several items.
    package let item: LabSurvey.Item
    /// For a loss, the arguments for `--may-differ` that would allow this loss and as little else as possible.
    package var entries: [String] = []
    /// The number of items that the effect covers.
    package internal(set) var count = 1
    /// Whether the effect concerns only one column of a table.
    private(set) var isOfColumn = false
    /// Whether the effect is that values were overwritten in rows that still exist.
    package private(set) var isRewrite = false

    init(_ kind: Kind, _ item: LabSurvey.Item, _ detail: String = "") {
        self.kind = kind
        self.item = item
        self.detail = detail
        what = item.title
    }

    init(_ kind: Kind, column: String, of table: LabSurvey.Item, _ detail: String = "") {
        self.init(kind, table, detail)
        what = table.label(of: .column(column))
        isOfColumn = true
    }

    /// The most files of one folder that are listed one by one; more files are joined into one effect.
    static let mostFiles = 3

    /// Turns the findings of a survey comparison into effects of the given kind.
    ///
    /// Many equal effects on the files of one folder become one effect. Effects about overwritten values come last.
    package static func all(_ kind: Kind, of findings: [SurveyComparison.ItemFinding]) -> [Effect] {
        let all = joiningFiles(findings.flatMap { effects(kind, of: $0) })
        return all.filter { !$0.isRewrite } + all.filter(\.isRewrite)
    }

    /// Returns a headline, such as `data is lost`, and then one line for each of the first three differences.
    package static func facts(of differences: [SurveyComparison.ItemFinding]) -> [String] {
        let lines = all(.lost, of: differences).map { "\($0.what): \($0.detail)" }
        let more = lines.count > 3 ? ["and \(lines.count - 3) more"] : []
        return [headline(for: differences)] + lines.prefix(3) + more
    }

    private static func headline(for differences: [SurveyComparison.ItemFinding]) -> String {
        if differences.allSatisfy({ $0.lapse != nil }) { return "the data is less safe than before" }
        if differences.allSatisfy(\.isOnlyRewritten) { return "values are overwritten, but no row is gone" }
        let isOfServices = differences.allSatisfy { $0.item.kind.starts || $0.item.kind == .firewall }
        return isOfServices ? "a service is missing" : "data is lost"
    }

    /// Joins the effects on the files of one folder, if more than ``mostFiles`` files have the same effect.
    ///
    /// The joined effect takes the position of the first file.
    static func joiningFiles(_ effects: [Effect]) -> [Effect] {
        let groups = Dictionary(grouping: effects.filter { $0.item.kind == .file }, by: \.keyForJoining)
        var joinedKeys: Set<[String]> = []
        var result: [Effect] = []
        for effect in effects {
            let key = effect.keyForJoining
            guard let files = groups[key], files.count > mostFiles else {
                result.append(effect)
                continue
            }
            if joinedKeys.insert(key).inserted { result.append(effect.forFolder(fileCount: files.count)) }
        }
        return result
    }

    /// A key that is equal for the same effect on different files of one folder.
    private var keyForJoining: [String] { [item.family, detail, "\(kind)"] }

    /// Turns this effect on one file into an effect on the file's folder, such as `12 files deleted`.
    private func forFolder(fileCount: Int) -> Effect {
        var joined = self
        joined.count = fileCount
        if let lastSlash = item.name.lastIndex(of: "/") {
            joined.what = "\(item.place): folder \(item.name[..<lastSlash])"
        } else {
            joined.what = item.parentID ?? what
        }
        joined.detail = "\(fileCount.counting("file")) \(detail.isEmpty ? "added" : detail)"
        joined.entries = entries.isEmpty ? [] : [joined.what]
        return joined
    }

    /// Returns one effect for a finding, or two for a table that has both lost rows and overwritten values.
    private static func effects(_ kind: Kind, of finding: SurveyComparison.ItemFinding) -> [Effect] {
        guard let rewrite = finding.rewrite, finding.isOfRecords, let count = finding.item.count else {
            return [Effect(kind, of: finding)]
        }
        func effect(_ change: ItemChange) -> Effect {
            Effect(kind, of: SurveyComparison.ItemFinding(item: finding.item, changes: [change]))
        }
        var overwrittenValues = effect(.otherRows(rewrite.rows, of: count, columns: rewrite.columns))
        overwrittenValues.isRewrite = true
        if rewrite.missingRows > 0 {
            let lostRows = effect(.fewer(had: count, has: count - rewrite.missingRows))
            return [lostRows, overwrittenValues]
        }
        // A table that has fewer rows than before is never shown as only overwritten.
        return finding.hasShrunk ? [Effect(kind, of: finding)] : [overwrittenValues]
    }

    private init(_ kind: Kind, of finding: SurveyComparison.ItemFinding) {
        var details = finding.changes.map { Self.words(for: $0, of: finding.item) }
        if let doubt = finding.doubt { details.append(doubt.words) }
        self.init(kind, finding.item, details.distinct.prefix(3).joined(separator: ", "))
        entries = Self.entries(allowing: finding)
        // For a dropped column, the report names the column and not its table.
        if case .lostColumn = finding.changes.first { what = entries[0] }
    }

    /// Returns the arguments for `--may-differ` that allow this finding and as little else as possible.
    ///
    /// The result is never empty.
    private static func entries(allowing finding: SurveyComparison.ItemFinding) -> [String] {
        let item = finding.item
        // A finding without changes means that the item could not be compared.
        guard !finding.changes.isEmpty else {
            let isLargeTable = finding.doubt == .onlyCounted && item.kind == .table
            return [isLargeTable ? item.label(of: .values) : item.label]
        }
        var entries: [String] = []
        for change in finding.changes {
            switch change {
            case .otherRows(_, _, let columns) where !columns.isEmpty:
                entries += columns.map { item.label(of: .column($0)) }
            case .lostColumn, .lostPart, .otherPart, .unprotected:
                entries.append(item.label(of: change.aspect))
            default:
                entries.append(item.label)
            }
        }
        return entries.distinct
    }

    /// Describes one difference, such as `50 of 200 rows are gone`.
    private static func words(for change: ItemChange, of item: LabSurvey.Item) -> String {
        func share(_ some: Int, of all: Int) -> String {
            "\(some.withCommas) of \(all.counting(item.kind.member)) \(some == 1 ? "is" : "are")"
        }
        func dropped(_ count: Int?, _ noun: String) -> String {
            guard let count else { return "dropped" }
            return count == 0
                ? "dropped, and production may have \(noun)s in it" : "dropped with \(count.counting(noun))"
        }
        return switch change {
        case .gone: item.kind == .table ? dropped(item.count, "row") : "deleted"
        case .lostColumn(_, let values): dropped(values, "value")
        case .fewer(let had, let has): "\(share(had - has, of: had)) gone"
        case .otherRows(let some, let all, []): "\(share(some, of: all)) gone or overwritten"
        case .otherRows(let some, let all, let columns):
            "\(share(some, of: all)) overwritten in \(columns.joined(separator: ", "))"
        case .otherFact where item.kind == .file: "overwritten"
        case .otherPart(let name) where item.kind == .secret: "\(name) has a new value"
        default: change.words(for: item.kind)
        }
    }
}

extension LabSurvey.Item {
    /// A shorter form of the label, followed by the item's database or volume in parentheses.
    fileprivate var title: String {
        let shortLabel =
            switch kind {
            case .file where name.hasPrefix("/"): "\(place): \(name)"
            case .unit: label.replacing(".service", with: "")
            case .definition: "\(place): \(name.trimmingPrefix("of "))"
            default: label
            }
        let isInside = within.hasPrefix("database ") || within.hasPrefix("volume ")
        return isInside ? "\(shortLabel) (\(within.trimmingPrefix("database ")))" : shortLabel
    }
}
