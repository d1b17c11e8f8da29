extension [SurveyComparison.ItemFinding] {
    /// Adds the details that help to rank and to describe each finding, such as the settings that differ in a file.
    mutating func addDetails(from before: LabSurvey, to after: LabSurvey, _ impact: Impact) {
        guard !isEmpty else { return }
        let itemsByTopFolder = Dictionary(grouping: before.items, by: \.parentID)
        let moves = before.movedServices(in: after)
        for index in indices {
            var finding = self[index]
            let old = finding.item
            let new = impact.last[old.id]
            finding.worth = finding.worthOfLoss(itemsByTopFolder: itemsByTopFolder)
            finding.hasEnded = new?.hasEndedByItself == true
            finding.newHome = moves.first { $0.service.id == old.id }?.newMachine
            if let oldSettings = old.settings, let newSettings = new?.settings {
                finding.settings = Self.namesOfChangedSettings(from: oldSettings, to: newSettings)
            }
            self[index] = finding
        }
    }

    private static func namesOfChangedSettings(from old: [String: Int], to new: [String: Int]) -> [String] {
        let names = Set(old.keys).union(new.keys)
        return names.filter { name in old[name] != new[name] }.sorted()
    }
}

extension SurveyComparison.ItemFinding {
    fileprivate func worthOfLoss(itemsByTopFolder: [String?: [LabSurvey.Item]]) -> LabSurvey.Worth {
        let isDeletedFolder = item.isFolderOfSeparateItems && changes == [.gone]
        guard isDeletedFolder else { return item.worth }
        let topFolderID = item.parentID ?? item.id
        let lostItems = itemsByTopFolder[topFolderID, default: []].filter { $0.name.isAt(item.name) }
        // The files of subfolders are in the list too. Only those of a folder that a program rewrites are not.
        let lostFiles = lostItems.filter { $0.kind != .folder || $0.isRewrittenByProgram }
        if lostFiles.contains(where: { $0.worth == .key }) { return .key }
        if lostFiles.contains(where: { $0.worth == .data }) { return .data }
        return .none
    }
}
