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
    /// Returns how serious the loss of this finding's item is.
    ///
    /// The loss of a whole folder is as serious as the loss of the most valuable file in it, such as a private key.
    ///
    /// - Parameter itemsByParent: The items of the first survey, by the id of the outermost folder that contains them.
    fileprivate func worthOfLoss(itemsByParent: [String?: [LabSurvey.Item]]) -> LabSurvey.Worth {
        guard item.isFolderOfSeparateItems, changes == [.gone] else { return item.worth }
        let outermostFolderID = item.parentID ?? item.id
        let lostItems = itemsByParent[outermostFolderID, default: []].filter { $0.name.isAt(item.name) }
        // A subfolder has no worth of its own, unless it is one item for all files of a program.
        let lostFiles = lostItems.filter { $0.kind != .folder || $0.isRewrittenByProgram }
        if lostFiles.contains(where: { $0.worth == .key }) { return .key }
        if lostFiles.contains(where: { $0.worth == .data }) { return .data }
        return .none
    }
}
