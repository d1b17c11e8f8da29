import Basics

/// One thing that a change has done, in names and counts.
package struct Effect: Sendable {
    package enum Kind: Sendable { case lost, notSeen, declared, removed, changed, added }

    package let kind: Kind
    /// Such as `office: table invoices (books)`.
    package var what: String
    package var detail: String
    /// The item that it is of, or the first of several.
    package let item: LabSurvey.Item
    /// For a loss, the narrowest entries that would declare it.
    package var entries: [String] = []
    /// How many items it is of.
    package internal(set) var count = 1
    /// Whether it is of one column of its table.
    private(set) var isOfColumn = false
    /// Whether it is of values in a table whose rows are still there.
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

    /// With more files than this in one folder, they are one effect.
    static let mostFiles = 3

    /// The findings of a comparison, with the files of a folder together, and rewritten values last.
    package static func all(_ kind: Kind, of findings: [SurveyComparison.ItemFinding]) -> [Effect] {
        let all = joiningFiles(findings.flatMap { effects(kind, of: $0) })
        return all.filter { !$0.isRewrite } + all.filter(\.isRewrite)
    }

    /// The first few differences, after what they come to.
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

    static func joiningFiles(_ effects: [Effect]) -> [Effect] {
        let key = { (one: Effect) in [one.item.family, one.detail, "\(one.kind)"] }
        var groups = Dictionary(grouping: effects.filter { $0.item.kind == .file }, by: key)
            .filter { $1.count > mostFiles }
        let joined = Set(groups.keys)
        return effects.compactMap { one in
            guard joined.contains(key(one)) else { return one }
            guard let files = groups.removeValue(forKey: key(one)) else { return nil }
            var folder = one
            folder.count = files.count
            let path = one.item.name.lastIndex(of: "/").map { one.item.name[..<$0] }
            folder.what = path.map { "\(one.item.place): folder \($0)" } ?? one.item.parentID ?? one.what
            folder.detail = "\(files.count.counting("file")) \(one.detail.isEmpty ? "added" : one.detail)"
            folder.entries = one.entries.isEmpty ? [] : [folder.what]
            return folder
        }
    }

    /// One effect, or two for a table that has both lost rows and got other values.
    private static func effects(_ kind: Kind, of finding: SurveyComparison.ItemFinding) -> [Effect] {
        guard let rewrite = finding.rewrite, finding.isOfRecords, let count = finding.item.count else {
            return [Effect(kind, of: finding)]
        }
        func effect(_ change: ItemChange) -> Effect {
            Effect(kind, of: SurveyComparison.ItemFinding(item: finding.item, changes: [change]))
        }
        var values = effect(.otherRows(rewrite.rows, of: count, columns: rewrite.columns))
        values.isRewrite = true
        guard rewrite.missingRows > 0 else {
            return finding.hasShrunk ? [Effect(kind, of: finding)] : [values]
        }
        return [effect(.fewer(had: count, has: count - rewrite.missingRows)), values]
    }

    private init(_ kind: Kind, of finding: SurveyComparison.ItemFinding) {
        let item = finding.item
        let details =
            finding.changes.map { Self.words(for: $0, of: item) } + [finding.doubt?.words].compactMap(\.self)
        self.init(kind, item, details.distinct.prefix(3).joined(separator: ", "))
        entries =
            finding.changes.flatMap { change in
                switch change {
                case .otherRows(_, _, let columns) where !columns.isEmpty:
                    columns.map { item.label(of: .column($0)) }
                case .lostColumn, .lostPart, .otherPart, .unprotected: [item.label(of: change.aspect)]
                default: [item.label]
                }
            }.distinct
        if entries.isEmpty {
            let isLargeTable = finding.doubt == .onlyCounted && item.kind == .table
            entries = [isLargeTable ? item.label(of: .values) : item.label]
        }
        if case .lostColumn = finding.changes.first { what = entries[0] }
    }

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
    /// Its label in fewer words, with its database or its volume.
    fileprivate var title: String {
        let own =
            switch kind {
            case .file where name.hasPrefix("/"): "\(place): \(name)"
            case .unit: label.replacing(".service", with: "")
            case .definition: "\(place): \(name.trimmingPrefix("of "))"
            default: label
            }
        let isInside = within.hasPrefix("database ") || within.hasPrefix("volume ")
        return isInside ? "\(own) (\(within.trimmingPrefix("database ")))" : own
    }
}
