/// Something that can change in an item of a survey, such as a table's rows or a file's mode.
package enum Aspect: Codable, Sendable, Hashable {
    case existence, rows, lines, repeats, position
    /// The values in a table's cells.
    ///
    /// Ignoring this aspect allows updated rows, but not deleted rows.
    case values
    case column(String)
    case fact(String)
    case part(String)
    case state(String)

    static let content = fact("content")

    /// The word for this aspect in a `mayDiffer` rule, such as `mode` or `content`.
    package var name: String {
        switch self {
        case .existence: "existence"
        case .rows, .lines, .fact("size"): "content"
        case .values: "values"
        case .repeats: "repeats"
        case .position: "position"
        case .column(let name): "column \(name)"
        case .fact(let name), .part(let name), .state(let name): name
        }
    }
}

/// One way in which an item differs from the first survey.
package enum ItemChange: Sendable, Equatable {
    case gone
    /// The item has lost a state; for example, a stopped or removed service no longer `runs`.
    case lostState(LabSurvey.State)
    case fewer(had: Int, has: Int)
    /// Some rows are missing or different, such as 3 of 100.
    ///
    /// If no row is missing, `columns` names the changed columns.
    case otherRows(Int, of: Int, columns: [String])
    /// A file has lost or changed some lines; the first value says how many.
    ///
    /// For JSON, the numbers count keys and values.
    case otherLines(Int, had: Int, has: Int, isJSON: Bool)
    /// Old rows are duplicated; the value counts the extra copies.
    case repeated(Int)
    /// These files of a cache or a backup are gone.
    case lostFiles([String])
    case behind(was: Int, now: Int)
    case otherFact(String, was: String, now: String)
    case lostPart(String)
    case otherPart(String)
    case secondPrimary(beside: [String])
    /// A table has lost this column, as after a migration.
    ///
    /// `values` counts the values lost with it. It is nil if the survey did not read the cells.
    case lostColumn(String, values: Int?)
    /// The data may still exist, but its service no longer uses it, as when a volume is no longer mounted.
    ///
    /// The text says what has happened, in words for the user.
    case leftBehind(String)
    /// The data is still stored, but a workload no longer sees it; `words` say what is hidden.
    case hidden(from: String, words: String)
    case unprotected(Protection.Lapse)
    /// So many rows have come back the same but for their generated ids.
    case newIDs(Int)
    /// So many rows still have, in one column, the ids that rows of another table had before the change.
    case stalePointers(Int, column: String, to: String)

    /// Describes a missing item as the user would notice it.
    ///
    /// For example, a missing port "no longer listens".
    init(missing item: LabSurvey.Item) {
        self =
            switch item.kind {
            case .port: .lostState(.listens)
            case .keyspace, .dump: .fewer(had: item.count ?? 0, has: 0)
            default: item.states.contains(.runs) ? .lostState(.runs) : .gone
            }
    }

    package var aspect: Aspect {
        switch self {
        case .gone, .lostFiles, .secondPrimary, .leftBehind: .existence
        case .unprotected(let lapse): .part(lapse.aspect)
        case .hidden(let workload, _): .part("use by \(workload)")
        case .newIDs: .part("ids")
        case .stalePointers(_, let column, _): .part("targets of \(column)")
        case .lostColumn(let name, _): .column(name)
        case .lostState(let state): .state(state.rawValue)
        case .fewer, .otherRows: .rows
        case .otherLines: .lines
        case .repeated: .repeats
        case .behind: .position
        case .otherFact(let name, _, _): .fact(name)
        case .lostPart(let name), .otherPart(let name): .part(name)
        }
    }

    /// How severe a change is; sorting puts the most severe first.
    enum Gravity: Comparable {
        case loss
        /// The item exists but is damaged, such as a table without its index.
        case damage
        case otherContent
        case otherSetting
    }

    var gravity: Gravity {
        switch self {
        case .gone, .fewer, .lostFiles, .lostState(.runs), .lostState(.listens), .lostColumn, .leftBehind,
            .hidden:
            .loss
        case .otherRows(_, _, []), .otherFact("size", _, "0"): .damage
        case .lostState, .lostPart, .repeated, .behind, .secondPrimary, .unprotected, .stalePointers: .damage
        case .otherLines(_, let had, let has, _): has < had ? .loss : .damage
        case .otherRows, .otherPart, .otherFact("content", _, _), .otherFact("type", _, _): .otherContent
        case .otherFact, .newIDs: .otherSetting
        }
    }

    /// Whether this change only means that a service has not started.
    var isNotStarted: Bool {
        if case .lostState(let state) = self {
            LabSurvey.State.ofStartedService.contains(state)
        } else {
            false
        }
    }

    /// Describes the change in words that follow the label of an item, such as `had 3000 rows, has 0`.
    func words(for kind: LabSurvey.Kind) -> String {
        func members(_ count: Int) -> String { "\(count) \(kind.member)\(count == 1 ? "" : "s")" }
        return switch self {
        case .gone: "is gone"
        case .lostState(let state): "no longer \(state.rawValue)"
        case .fewer(let had, let has): "had \(members(had)), has \(has)"
        case .otherRows(let missing, let had, []): "has lost or changed \(missing) of its \(members(had))"
        case .otherRows(let missing, let had, let columns):
            "has other values of \(columns.joined(separator: ", ")) in \(missing) of its \(members(had))"
        case .otherLines(let missing, let had, _, let isJSON):
            "has lost or changed \(missing) of its \(isJSON ? "\(had) keys and values" : members(had))"
        case .repeated(let count): "has \(members(count)) too often"
        case .lostFiles(let names):
            "has lost \(names.prefix(2).joined(separator: ", "))"
                + (names.count > 2 ? " and \(names.count - 2) more" : "")
        case .behind(let was, let now): "is behind: it was at \(was), is at \(now)"
        case .otherFact("content", _, _): "has different content"
        case .otherFact("type", let was, let now) where kind == .file: "was a \(was), is a \(now)"
        case .otherFact(let name, let was, let now): "had \(name) \(was), has \(now)"
        case .lostColumn(let name, _): "no longer has column \(name)"
        case .leftBehind(let words), .hidden(_, let words): words
        case .unprotected(let lapse): lapse.words
        case .newIDs(let count): "\(members(count)) came back with \(count == 1 ? "a new id" : "new ids")"
        case .stalePointers(let count, let column, let table):
            "in \(members(count)), \(column) now points to another row of \(table), or to none"
        case .lostPart(let name): "no longer has \(name)"
        case .otherPart(let name): "has \(name), but not as it was"
        case .secondPrimary(let others):
            "was a standby, and is a second primary beside \(others.joined(separator: ", "))"
        }
    }
}
