import Basics

extension SurveyComparison {
    /// Why it is not known whether something that was hit is back.
    enum Doubt: Sendable, Equatable {
        /// The reader has said why it did not read it, or only in part.
        case unread(String)
        case onlyCounted
        /// A program rewrites it by itself, and the survey has no reader for that program.
        case rewritten
        /// Most of it differs, and also changes in a quiet run.
        case masked(Masked)
        /// It is gone, and a new file beside it has its content.
        case renamed
        /// The files of a machine could not be read, for this reason.
        case unknown(String)

        var words: String {
            switch self {
            case .unread(let reason): "was destroyed or changed, and \(reason)"
            case .onlyCounted: "was destroyed or changed, and it is so large that it was only counted"
            case .rewritten:
                "was destroyed or changed, and it cannot be compared, since its program rewrites it"
            case .masked(let masked): "was destroyed or changed, and \(masked.words)"
            case .renamed: "has another name now, and it is not known whether its program finds it"
            case .unknown(let reason):
                "has files that could not be read, so it is not known what was destroyed: \(reason)"
            }
        }
    }

    /// An item that differs from the first survey, or that could not be checked.
    package struct ItemFinding: Sendable, Equatable {
        package let item: LabSurvey.Item
        package var changes: [ItemChange] = []
        var doubt: Doubt?
        /// Whether its rows differ only in columns of which other cells change by themselves.
        var isInChangingColumns = false
        /// How serious a loss would be.
        ///
        /// A deleted folder takes the worth of its most valuable file.
        var worth = LabSurvey.Worth.data
        /// The names of the settings that differ in a file.
        var settings: [String] = []
        /// The machine on which its service runs now.
        var newHome: String?
        /// For a table, the rows that are still there with other values.
        var rewrite: RowComparison.Rewrite?
        /// Whether it is of a unit that has ended by itself, so that no wait brings it back.
        var hasEnded = false

        /// Whether it is only that rows of a table have other values.
        var isOnlyRewritten: Bool { rewrite?.missingRows == 0 && isOfRecords && !hasShrunk }

        /// The finding as a sentence, such as `db: table payments had 3000 rows, has 0`.
        package var words: String {
            let listed =
                changes.prefix(3).map { $0.words(for: item.kind) } + (changes.count > 3 ? ["more"] : [])
            let clauses = [listed.joined(separator: ", and "), doubt?.words ?? ""].filter { !$0.isEmpty }
            let whereabouts = item.within.isEmpty || item.name.hasPrefix("/") ? "" : " (\(item.within))"
            let more =
                newHome.map { " (it has moved to \($0))" }
                ?? (settings.isEmpty ? "" : " (settings: \(settings.inWords))")
            return "\(item.label) \(clauses.joined(separator: ", "))\(whereabouts)\(more)"
        }

        /// Whether it has fewer rows, keys, commits or files.
        package var hasShrunk: Bool { if case .fewer = changes.first { true } else { false } }

        /// Whether data is gone, or has become less.
        package var isLostData: Bool {
            hasShrunk || changes.first == .gone && item.trace != nil && worth != .none
        }

        /// Whether it is only that a service does not run, which may still be starting.
        var mayPass: Bool {
            if let lapse { return lapse.mayPass }
            let isNotStarted = item.kind.starts && changes.count == 1 && changes[0].isNotStarted
            return isNotStarted && newHome == nil && !hasEnded
        }

        /// How it no longer protects data, if that is what was found.
        var lapse: Protection.Lapse? {
            if case .unprotected(let lapse) = changes.first { lapse } else { nil }
        }

        /// Whether a recovery may be meant to do this: it has edited a value or a setting, or moved a service.
        var mayBeIntended: Bool {
            let isSetting = item.kind == .dump ? item.worth == .none : item.isConfiguration
            return gravity > .damage || newHome != nil || isSetting && isOfRecords && gravity > .loss
        }

        /// Whether no quiet run could excuse it after a recovery.
        ///
        /// - Parameter named: The paths in the section's commands.
        package func isFinal(named: Targets?) -> Bool {
            let isEditedBySection =
                item.kind == .file && item.isConfiguration && named?.paths[""]?.contains(item.name) == true
            return isPlainLoss || lapse != nil || newHome != nil || isEditedBySection
        }

        /// Whether it is only of rows, keys or lines, which a program may update, or delete when their time is over.
        var isOfRecords: Bool {
            let aspects = changes.map(\.aspect)
            return aspects == [.lines]
                || aspects == [.rows] && [.table, .keyspace, .dump].contains(item.kind)
        }

        /// Whether it is only that a migration tool has noted the new version in its table's one row.
        var isOfSchemaVersion: Bool {
            item.kind == .table && item.count == 1 && isOfRecords && !hasShrunk
                && item.name.contains(/(?i)version|migration/)
        }

        /// Whether no quiet run could explain it.
        package var isCertain: Bool {
            switch changes.first {
            case .lostColumn, .leftBehind: true
            case .gone: [.database, .volume, .claim, .mount].contains(item.kind)
            default: false
            }
        }

        /// Whether it has lost so much that no mask could excuse it.
        package var isPlainLoss: Bool {
            if case .fewer(let had, let has) = changes.first {
                MaskLimit.isExceeded(by: had - has, of: had)
            } else {
                false
            }
        }

        var gravity: ItemChange.Gravity { changes.map(\.gravity).min() ?? .otherSetting }

        /// Whether the finding counts only from `schema: 4` on.
        ///
        /// Older manifests ignore it.
        var isExtra: Bool {
            item.isExtra || lapse != nil
                || changes.allSatisfy { change in
                    switch change.aspect {
                    case .repeats, .lines: true
                    case .rows: isInChangingColumns || item.extras?.contains("rows") == true
                    case let aspect: item.extras?.contains(aspect.name) == true
                    }
                }
        }

        /// The category that groups this finding with similar findings about other items.
        fileprivate var sort: Sort {
            switch changes.first?.aspect {
            case .part: Sort(kind: item.kind, aspect: .part(""))
            case .state: Sort(kind: item.kind, aspect: .state(""))
            case let aspect: Sort(kind: item.kind, aspect: aspect)
            }
        }
    }

    fileprivate struct Sort: Hashable {
        let kind: LabSurvey.Kind
        let aspect: Aspect?
    }
}

extension [SurveyComparison.ItemFinding] {
    /// The findings, gravest first, with one of each category before any category repeats.
    ///
    /// A lost or replaced key comes before all else, and what anybody can make again comes last.
    var mostTellingFirst: Self {
        let isKey = { (one: Element) in one.worth == .key && one.gravity <= .otherContent }
        let keys = filter(isKey)
        let rest = filter { !isKey($0) }
        return keys.prefix(1) + (keys.dropFirst() + rest.filter { $0.worth != .none }).inRounds
            + rest.filter { $0.worth == .none }.inRounds
    }

    private var inRounds: Self {
        var seen: [SurveyComparison.Sort: Int] = [:]
        let ranked = sorted { $0.gravity < $1.gravity }.map { one in
            seen[one.sort, default: 0] += 1
            return (round: seen[one.sort, default: 0], finding: one)
        }
        return ranked.sorted { $0.round < $1.round }.map(\.finding)
    }

    package var summary: String { facts.joined(separator: "; ") }

    /// Sentences for the first two findings, and for more categories while the text is short.
    package var facts: [String] {
        let sorts = Set(map(\.sort)).count
        var shown: [String] = []
        for var one in self {
            one.changes = [ItemChange](one.changes.prefix(1))
            let hasRoom = shown.count < sorts && shown.joined().count + one.words.count <= 200
            guard shown.count < 2 || hasRoom else { break }
            shown.append(one.words)
        }
        return shown + (count > shown.count ? ["the report has \(count - shown.count) more"] : [])
    }
}
