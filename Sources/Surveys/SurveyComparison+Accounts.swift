extension SurveyComparison {
    /// What became of one server, database or folder that was hit.
    package struct Account: Sendable, Equatable {
        /// The gravest first.
        package enum State: Sendable, CaseIterable { case different, notSeen, declared, back }

        /// Its label.
        package let subject: String
        package let state: State
        /// How it was shown to be back, or the first finding in it.
        package let detail: String
    }

    /// One account for each thing that was hit or has changed, in the state of its worst part.
    package var accounts: [Account] {
        func accounts(_ findings: [ItemFinding], _ state: Account.State) -> [Account] {
            findings.map { Account(subject: $0.item.subject, state: state, detail: $0.words) }
        }
        let byCommand = checked.map {
            Account(subject: $0.item.subject, state: .back, detail: "by a baseline command")
        }
        let byItself = back.map { item in
            let isRead = [.server, .database, .claim].contains(item.kind) || item.server != nil
            return Account(
                subject: item.subject, state: .back, detail: isRead ? "by its reader" : "by its files")
        }
        var seen: Set<String> = []
        return
            (accounts(differences, .different) + accounts(unseen, .notSeen) + accounts(declared, .declared)
            + byCommand + byItself).filter { seen.insert($0.subject).inserted }
    }

    /// Whether all differences are changed values of rows, keys or lines, and nothing is gone.
    package var hasOnlyOtherValues: Bool {
        !differences.isEmpty
            && differences.allSatisfy { finding in
                guard finding.isOfRecords, finding.gravity > .loss else { return false }
                // Only where cells are known can an updated row be told from one that was replaced.
                return finding.item.cells == nil || finding.gravity == .otherContent
            }
    }

    /// For each folder whose files are back with other times, a few words such as `app: folder /srv/mail (19 files)`.
    package var foldersWithNewTimes: [String] {
        Dictionary(grouping: retimed, by: \.subject).mapValues(\.count).sorted(by: <).map { folder, count in
            "\(folder) (\(count) file\(count == 1 ? "" : "s"))"
        }
    }
}

extension LabSurvey.Item {
    /// The label under which it is accounted for.
    fileprivate var subject: String { server ?? parentID ?? label }
}
