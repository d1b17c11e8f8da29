import Basics

extension SurveyComparison {
    /// Why the survey cannot tell whether a damaged item is restored.
    enum Doubt: Sendable, Equatable {
        /// The survey could not read the item, or could read only a part of it; the text gives the reason.
        case unread(String)
        case onlyCounted
        /// A program keeps rewriting the item, and the survey cannot read its format.
        case rewritten
        /// Too much of the item changes by itself for a comparison to prove anything.
        case masked(Masked)
        /// The file is gone, but a new file in the same folder has its content.
        case renamed
        /// The files of a machine could not be read, for this reason.
        case unknown(String)
        /// Rows have new ids, and these columns may have their old ids.
        case pointers([String])
        /// The item has changed, and the lab cannot show whether that does harm; the text says why.
        case undecided(String)

        var words: String {
            switch self {
            case .unread(let reason): "was destroyed or changed, and \(reason)"
            case .onlyCounted: "was destroyed or changed, and it is so large that it was only counted"
            case .rewritten:
                "was destroyed or changed, and it cannot be compared, since its program rewrites it"
            case .masked(let masked): "was destroyed or changed, and \(masked.words)"
            case .pointers(let columns):
                "and it cannot be told whether these point to them: \(columns.inWords)"
            case .undecided(let why): why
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
        /// How serious it is to lose the item.
        ///
        /// A deleted folder is worth as much as its most valuable file.
        var worth = LabSurvey.Worth.data
        /// The names of the settings that differ in a file.
        var settings: [String] = []
        /// The machine on which the service runs now, if the service has moved.
        var newHome: String?
        /// For a table, the rows that are still there with other values.
        var rewrite: RowComparison.Rewrite?
        /// For a table, the number of the only row that differs.
        var soleRow: Int?
        /// For a table that differs only in the version that it notes, the column of that version.
        package var columnOfNewVersion: String?
        /// Whether the item is a systemd unit that has exited by itself; waiting will not bring it back.
        var hasEnded = false
        /// The other items that this finding stands for in a list, since their changes have the same cause.
        var alike: [LabSurvey.Item] = []

        /// Whether the only change is that some rows of a table have other values.
        var isOnlyRewritten: Bool { rewrite?.missingRows == 0 && isOfRecords && !hasShrunk }

        /// The finding as a sentence, such as `db: table payments had 3000 rows, has 0`.
        package var words: String {
            guard alike.isEmpty else { return wordsForAll }
            var listedChanges = changes.prefix(3).map { $0.words(for: item.kind) }
            if changes.count > 3 { listedChanges.append("more") }
            let clauses = [listedChanges.joined(separator: ", and "), doubt?.words ?? ""]
            let description = clauses.filter { !$0.isEmpty }.joined(separator: ", ")
            let parent = item.within.isEmpty || item.name.hasPrefix("/") ? "" : " (\(item.within))"
            return "\(item.label) \(description)\(parent)\(remark)"
        }

        private var remark: String {
            if let newHome { return " (it has moved to \(newHome))" }
            return settings.isEmpty ? "" : " (settings: \(settings.inWords))"
        }

        /// Whether the item has fewer rows, keys, commits or files than before.
        package var hasShrunk: Bool { if case .fewer = changes.first { true } else { false } }

        /// Whether data is lost: the item has shrunk, or a valuable file or folder is gone.
        package var isLostData: Bool {
            if hasShrunk { return true }
            return changes.first == .gone && item.trace != nil && worth != .none
        }

        /// Whether the finding may disappear after a wait, as when a service is still starting.
        var mayPass: Bool {
            if let lapse { return lapse.mayPass }
            let isNotStarted = item.kind.starts && changes.count == 1 && changes[0].isNotStarted
            return isNotStarted && newHome == nil && !hasEnded
        }

        /// The broken safeguard, such as a stopped replica; nil if the finding is about something else.
        var lapse: Protection.Lapse? {
            if case .unprotected(let lapse) = changes.first { lapse } else { nil }
        }

        /// Whether the change may be intended, because it only edits a value or a setting, or moves a service.
        var mayBeIntended: Bool {
            if newHome != nil { return true }
            switch gravity {
            case .otherContent, .otherSetting:
                return true
            case .damage:
                let containsSettings = item.kind == .dump ? item.worth == .none : item.isConfiguration
                return containsSettings && isOfRecords
            case .loss:
                return false
            }
        }

        /// Whether this finding is so clearly the case's doing that more quiet runs could not excuse it.
        ///
        /// - Parameter named: The paths that the commands of the runbook's section mention; nil if unknown.
        package func isFinal(named: Targets?) -> Bool {
            // The empty key stands for any machine.
            let isNamedBySection = named?.paths[""]?.contains(item.name) == true
            let isEditedBySection = item.kind == .file && item.isConfiguration && isNamedBySection
            let hasBrokenSafeguard = lapse != nil
            let hasMovedToOtherMachine = newHome != nil
            let hasLostMostOfItsData = hasLostMostOfItsData
            return hasLostMostOfItsData || hasBrokenSafeguard || hasMovedToOtherMachine || isEditedBySection
                || isHidden
        }

        var isHidden: Bool { if case .hidden = changes.first { true } else { false } }

        /// Whether only rows, keys or lines differ.
        ///
        /// A program may update such records by itself, or delete them when they expire.
        var isOfRecords: Bool {
            let aspects = changes.map(\.aspect)
            if aspects == [.lines] { return true }
            return aspects == [.rows] && [.table, .keyspace, .dump].contains(item.kind)
        }

        /// Whether this kind of loss never happens by itself, such as a dropped column or database.
        package var neverHappensByItself: Bool {
            switch changes.first {
            case .lostColumn, .leftBehind, .hidden: true
            case .gone: [.database, .volume, .claim, .mount].contains(item.kind)
            default: false
            }
        }

        /// Whether the item has lost more than half of its rows or files, and more than ``MaskLimit/few`` of them.
        ///
        /// Such a large loss is never accepted as something that the lab does by itself.
        package var hasLostMostOfItsData: Bool {
            guard case .fewer(let had, let has) = changes.first else { return false }
            return MaskLimit.isExceeded(by: had - has, of: had)
        }

        /// Whether a claim or a column is gone, or most rows of a table are gone or overwritten.
        var isFinalLoss: Bool {
            switch changes.first {
            case .gone: item.kind == .claim
            case .lostColumn: true
            case .otherRows(let some, let all, _):
                item.kind == .table && MaskLimit.isExceeded(by: some, of: all)
            default: item.kind == .table && hasLostMostOfItsData
            }
        }

        var gravity: ItemChange.Gravity { changes.map(\.gravity).min() ?? .otherSetting }

    }
}

extension LabSurvey.Item {
    /// Its rows do not show that a restore has brought data back; the name excuses no difference.
    var isTableOfMigrations: Bool { kind == .table && name.contains(/(?i)version|migration/) }
}
