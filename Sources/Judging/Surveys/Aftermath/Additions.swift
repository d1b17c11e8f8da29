import Basics

/// What a section has added to a lab, without what the fault, the backup or the lab itself has added.
package struct Additions {
    private let before: [String: LabSurvey.Item]
    private let after: LabSurvey
    private let items: [LabSurvey.Item]

    package init(from first: LabSurvey, to after: LabSurvey, history: CaseHistory, churn: Churn) {
        before = first.itemsByID
        self.after = after
        let ofFault = [history.afterBackup, history.beforeFault, history.afterFault].flatMap(\.items).map(
            \.id)
        let known = Set(before.keys).union(ofFault).union(churn.added)
        let added = churn.added.map { $0.split(separator: " in ", maxSplits: 1).map(String.init) }
        let growingData = Set(added.compactMap { $0.dropFirst().first })
        let growingFolders = Set(added.map { $0[0].dropLast($0[0].fileName.count) })
        items = after.items.filter { item in
            guard !known.contains(item.id), !item.hasTestRecordsOfDrill, item.looksLike != .cache else {
                return false
            }
            let isOfProgram = item.kind.isInFolder && item.server != nil
            let isOfClients =
                (!item.isOutsideDataFolders && growingData.contains(item.within))
                || (item.kind == .file
                    && growingFolders.contains(item.label.dropLast(item.label.fileName.count)))
            return !isOfProgram && !isOfClients
        }
    }

    /// The labels of the new items; a new folder or database stands for all that is in it.
    package var labels: [String] {
        let ids = Set(items.map(\.id))
        let outermost = items.filter { ids.isDisjoint(with: [$0.parentID, $0.folderID].compactMap(\.self)) }
        return Effect.joiningFiles(outermost.map { Effect(.added, $0) }).map {
            $0.count > 1 ? "\($0.what) (\($0.count.counting("file")))" : $0.item.label
        }.distinct
    }

    /// The additions that alter what an old unit, program, server, role or database does, each with its entry.
    package var settings: [(entry: String, detail: String)] {
        items.compactMap(setting) + after.items.flatMap(newSettings)
    }

    private func setting(_ item: LabSurvey.Item) -> (String, String)? {
        if item.kind == .definition, item.name.hasPrefix("of database properties"),
            before[item.parentID ?? ""] != nil
        {
            return (item.label, "is a new setting of its database")
        }
        guard item.kind == .file, item.isConfiguration, !item.looksLikeCacheOrBackup,
            let owner = item.name.wholeMatch(of: /.*\/([^\/]+)\.d\/[\w@-]+(?:\.[\w@-]+)*/)?.1,
            owner != "cron",
            !item.name.contains(/\.(bak|old|orig|save|disabled)$/)
        else { return nil }
        let isOfNewUnit = items.contains { $0.place == item.place && $0.name.fileName == owner }
        return isOfNewUnit
            ? nil : (item.label, "is a new drop-in" + (owner.contains(".") ? " of \(owner)" : ""))
    }

    private func newSettings(of new: LabSurvey.Item) -> [(String, String)] {
        guard [.server, .role, .unit].contains(new.kind), let old = before[new.id], old.doubt == nil else {
            return []
        }
        if let file = new.about["file"], file != old.about["file"], file.isAt("/etc") {
            return [("\(new.place): file \(file)", "replaces the file of \(new.name)")]
        }
        return new.parts.keys.filter { old.parts[$0] == nil && !$0.hasPrefix("COMMENT") }.sorted().map {
            (new.label(of: .part($0)), "is new")
        }
    }
}
