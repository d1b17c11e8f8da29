extension [SurveyComparison.ItemFinding] {
    /// Adds the details that help to rank and to describe each finding, such as the settings that differ in a file.
    mutating func addDetails(from before: LabSurvey, to after: LabSurvey, _ impact: Impact) {
        guard !isEmpty else { return }
        let itemsByParent = Dictionary(grouping: before.items, by: \.parentID)
        let moves = before.movedServices(in: after)
        for index in indices {
            let old = self[index].item
            let new = impact.last[old.id]
            self[index].worth = self[index].worthOfLoss(itemsByParent: itemsByParent)
            self[index].hasEnded = new?.hasEndedByItself == true
            self[index].newHome = moves.first { $0.service.id == old.id }?.newMachine
            if let oldSettings = old.settings, let newSettings = new?.settings {
                let names = Set(oldSettings.keys).union(newSettings.keys)
                self[index].settings = names.filter { name in oldSettings[name] != newSettings[name] }
                    .sorted()
            }
        }
    }
}

extension SurveyComparison.ItemFinding {
    /// Returns how serious the loss of this finding's item is.
    ///
    /// The loss of a whole folder is as serious as the loss of the most valuable file in it, such as a private key.
    fileprivate func worthOfLoss(itemsByParent: [String?: [LabSurvey.Item]]) -> LabSurvey.Worth {
        let isPlainFolder = item.kind == .folder && !item.isWhole && item.count == nil
        guard isPlainFolder, changes == [.gone] else { return item.worth }
        let topFolderID = item.parentID ?? item.id
        let contents = itemsByParent[topFolderID, default: []].filter { other in
            other.name.isAt(item.name) && (other.kind != .folder || other.isWhole)
        }
        if contents.contains(where: { $0.worth == .key }) { return .key }
        if contents.contains(where: { $0.worth == .data }) { return .data }
        return .none
    }
}
