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
    /// The narrowest arguments for `--may-differ` that allow this effect, if it is a loss.
    package var entries: [String] = []
    /// The number of items that the effect covers.
    package internal(set) var count = 1
    private(set) var isOfColumn = false
    /// Whether values were overwritten in rows that still exist.
    package private(set) var isRewrite = false

    init(_ kind: Kind, _ item: LabSurvey.Item, _ detail: String = "") {
        self.kind = kind
        self.item = item
        self.detail = detail
        what = item.titleInReport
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
        let all = joiningFiles(
            findings.flatMap { finding in effects(kind, of: finding).map { $0.namingRow(of: finding) } })
        return all.filter { !$0.isRewrite } + all.filter(\.isRewrite)
    }

    /// Returns a headline, such as `data is lost`, and then one line for each of the first three differences.
    package static func facts(of differences: [SurveyComparison.ItemFinding]) -> [String] {
        let lines = all(.lost, of: differences).map { "\($0.what): \($0.detail)" }
        let more = lines.count > 3 ? ["and \(lines.count - 3) more"] : []
        return [headline(for: differences)] + lines.prefix(3) + more
    }

    private static func headline(for differences: [SurveyComparison.ItemFinding]) -> String {
        let areAllBrokenSafeguards = differences.allSatisfy { $0.lapse != nil }
        if areAllBrokenSafeguards { return "the data is less safe than before" }
        if differences.allSatisfy(\.isOnlyRewritten) { return "values are overwritten, but no row is gone" }
        let areOfServices = differences.allSatisfy { $0.item.kind.starts || $0.item.kind == .firewall }
        return areOfServices ? "a service is missing" : "data is lost"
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

    private var keyForJoining: [String] { [item.family, detail, "\(kind)"] }

    private func forFolder(fileCount: Int) -> Effect {
        // The effect on a new file usually has no detail.
        let verb = detail.isEmpty ? "added" : detail
        var joined = self
        joined.count = fileCount
        joined.what = folderTitle
        joined.detail = "\(fileCount.counting("file")) \(verb)"
        if !entries.isEmpty { joined.entries = [folderTitle] }
        return joined
    }

    private var folderTitle: String {
        // Without a slash, the file is at the top of its parent, such as a volume.
        guard let lastSlash = item.name.lastIndex(of: "/") else { return item.parentID ?? what }
        return "\(item.place): folder \(item.name[..<lastSlash])"
    }

    private func namingRow(of finding: SurveyComparison.ItemFinding) -> Effect {
        var named = self
        if let column = finding.columnOfNewVersion { named.detail = "has a new version in \(column)" }
        guard finding.isOfRecords, let row = finding.soleRow, let key = item.rowNames?[row] else {
            return named
        }
        named.entries = [item.label(ofRow: key)]
        if item.count != 1 { named.detail += " (row \(key))" }
        return named
    }

    /// A table with deleted rows and also overwritten rows gets two effects; any other finding gets one.
    private static func effects(_ kind: Kind, of finding: SurveyComparison.ItemFinding) -> [Effect] {
        let differsOnlyInRows = finding.isOfRecords
        guard let rewrite = finding.rewrite, differsOnlyInRows, let rowCount = finding.item.count else {
            return [Effect(kind, of: finding)]
        }
        let overwriting = ItemChange.otherRows(rewrite.rows, of: rowCount, columns: rewrite.columns)
        var overwrittenValues = Effect(kind, of: .init(item: finding.item, changes: [overwriting]))
        overwrittenValues.isRewrite = true
        if rewrite.missingRows > 0 {
            let loss = ItemChange.fewer(had: rowCount, has: rowCount - rewrite.missingRows)
            return [Effect(kind, of: .init(item: finding.item, changes: [loss])), overwrittenValues]
        }
        // Rows that the app deletes by itself do not count as missing, so the table may still have shrunk. Only the whole
        // finding mentions that.
        if finding.hasShrunk { return [Effect(kind, of: finding)] }
        return [overwrittenValues]
    }

    private init(_ kind: Kind, of finding: SurveyComparison.ItemFinding) {
        var details = finding.changes.map { Self.words(for: $0, of: finding.item) }
        if let doubt = finding.doubt { details.append(doubt.words) }
        self.init(kind, finding.item, details.distinct.prefix(3).joined(separator: ", "))
        entries = Self.entries(allowing: finding)
        // A dropped column is shown under its own label, such as `db: column users.fax`, which is also its entry.
        if case .lostColumn = finding.changes.first { what = entries[0] }
    }

    /// The result is never empty.
    private static func entries(allowing finding: SurveyComparison.ItemFinding) -> [String] {
        let item = finding.item
        let couldNotBeCompared = finding.changes.isEmpty
        if couldNotBeCompared {
            // A survey can count the rows of a large table, but cannot compare their values. So suggest a
            // `--may-differ` argument for the values alone, which still forbids the loss of rows.
            let isLargeTable = finding.doubt == .onlyCounted && item.kind == .table
            let argument = isLargeTable ? item.label(of: .values) : item.label
            return [argument]
        }
        return finding.changes.flatMap { entries(allowing: $0, of: item) }.distinct
    }

    private static func entries(allowing change: ItemChange, of item: LabSurvey.Item) -> [String] {
        switch change {
        case .otherRows(_, _, let columns) where !columns.isEmpty: columns.map { item.label(of: .column($0)) }
        case .lostColumn, .lostPart, .otherPart, .hidden, .unprotected, .newIDs, .stalePointers:
            [item.label(of: change.aspect)]
        default: [item.label]
        }
    }

    private static func words(for change: ItemChange, of item: LabSurvey.Item) -> String {
        func share(_ some: Int, of all: Int) -> String {
            "\(some.withCommas) of \(all.counting(item.kind.member)) \(some == 1 ? "is" : "are")"
        }
        return switch change {
        case .gone where item.kind == .table: wordsForDrop(of: item.count, noun: "row")
        case .gone: item.heldData.map { "deleted with \($0)" } ?? "deleted"
        case .leftBehind(let words): item.heldData.map { "\(words) (\($0))" } ?? words
        case .lostColumn(_, let valueCount): wordsForDrop(of: valueCount, noun: "value")
        case .fewer(let had, let has): "\(share(had - has, of: had)) gone"
        case .otherRows(let some, let all, []): "\(share(some, of: all)) gone or overwritten"
        case .otherRows(let some, let all, let columns):
            "\(share(some, of: all)) overwritten in \(columns.joined(separator: ", "))"
        case .otherFact where item.kind == .file: "overwritten"
        case .otherPart(let name) where item.kind == .secret: "\(name) has a new value"
        default: change.words(for: item.kind)
        }
    }

    /// `count` is nil if it is not known how many rows or values there were.
    private static func wordsForDrop(of count: Int?, noun: String) -> String {
        guard let count else { return "dropped" }
        if count == 0 { return "dropped, and production may have \(noun)s in it" }
        return "dropped with \(count.counting(noun))"
    }
}

extension LabSurvey.Item {
    fileprivate var titleInReport: String {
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
