extension SurveyComparison {
    /// One entry of the report: the result of checking a server, database or folder that the case has affected.
    package struct Account: Sendable, Equatable {
        /// The result, from the worst to the best: the data differs, was not checked, may differ, or is restored.
        package enum State: Sendable, CaseIterable { case different, notSeen, declared, back }

        /// The label of the server, the database or the folder.
        package let subject: String
        package let state: State
        /// The reason for ``state``, in words for the user, such as `by its files` for a restored folder.
        package let detail: String
    }

    /// One result for each server, database and folder that the case has damaged or changed.
    ///
    /// The items in it, such as the tables of a database, may have different results. The worst of them counts.
    package var accounts: [Account] {
        var candidates = differences.map { $0.account(state: .different) }
        candidates += unseen.map { $0.account(state: .notSeen) }
        candidates += declared.map { $0.account(state: .declared) }
        for finding in checked {
            candidates.append(
                Account(subject: finding.item.subject, state: .back, detail: "by a baseline command"))
        }
        for item in back {
            let hasReader = [.server, .database, .claim].contains(item.kind) || item.server != nil
            let detail = hasReader ? "by its reader" : "by its files"
            candidates.append(Account(subject: item.subject, state: .back, detail: detail))
        }
        // The first result for each subject is the worst, because of the order above.
        var subjects: Set<String> = []
        return candidates.filter { subjects.insert($0.subject).inserted }
    }

    /// Whether all differences look like updated values in rows, keys or lines, with nothing deleted.
    package var hasOnlyOtherValues: Bool {
        guard !differences.isEmpty else { return false }
        return differences.allSatisfy { finding in
            guard finding.isOfRecords, finding.gravity > .loss else { return false }
            // The survey has checksums of single cells only for small tables. Without them, an updated row looks the
            // same as a deleted row plus a new one. Assume that it was updated.
            let hasCellChecksums = finding.item.cells != nil
            guard hasCellChecksums else { return true }
            let wereRowsOnlyUpdated = finding.gravity == .otherContent
            return wereRowsOnlyUpdated
        }
    }

    /// The folders whose restored files have new modification times, such as `app: folder /srv/mail (19 files)`.
    package var foldersWithNewTimes: [String] {
        let fileCounts = Dictionary(grouping: retimed, by: \.subject).mapValues(\.count)
        return fileCounts.sorted(by: <).map { folder, count in
            "\(folder) (\(count) file\(count == 1 ? "" : "s"))"
        }
    }
}

extension SurveyComparison.ItemFinding {
    fileprivate func account(state: SurveyComparison.Account.State) -> SurveyComparison.Account {
        SurveyComparison.Account(subject: item.subject, state: state, detail: words)
    }
}

extension LabSurvey.Item {
    fileprivate var subject: String { server ?? parentID ?? label }
}
