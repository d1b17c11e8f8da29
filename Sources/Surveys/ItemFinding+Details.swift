extension [SurveyComparison.ItemFinding] {
    /// Adds the details that help to rank and to describe each finding, such as the settings that differ in a file.
    mutating func addDetails(from before: LabSurvey, to after: LabSurvey, _ impact: Impact) {
        guard !isEmpty else { return }
        let itemsByParent = Dictionary(grouping: before.items, by: \.parentID)
        let moves = before.movedServices(in: after)
        for index in indices {
            var finding = self[index]
            let old = finding.item
            let new = impact.last[old.id]
            finding.worth = finding.worthOfLoss(itemsByParent: itemsByParent)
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
    /// Returns how serious it is to lose this item.
    ///
    /// A deleted folder is worth as much as its most valuable file.
    ///
    /// - Parameter itemsByParent: The items of the first survey, grouped by the id of their outermost folder.
    fileprivate func worthOfLoss(itemsByParent: [String?: [LabSurvey.Item]]) -> LabSurvey.Worth {
        guard item.isFolderOfSeparateItems, changes == [.gone] else { return item.worth }
        let outermostFolderID = item.parentID ?? item.id
        let lostItems = itemsByParent[outermostFolderID, default: []].filter { $0.name.isAt(item.name) }
        // Only files count, but a program's data folder is treated as one file.
        let lostFiles = lostItems.filter { $0.kind != .folder || $0.isRewrittenByProgram }
        if lostFiles.contains(where: { $0.worth == .key }) { return .key }
        if lostFiles.contains(where: { $0.worth == .data }) { return .data }
        return .none
    }
}
