extension KeptData {
    /// Returns a warning for each data folder whose path the change has removed from a settings file.
    ///
    /// This does not count as a loss, because the program may still use the folder by default.
    package func warningsOfForgottenFolders(from first: LabSurvey, to last: LabSurvey) -> [String] {
        let later = last.itemsByID
        let reportedLabels = Set(findings.map(\.item.label))
        let settingsFiles = first.items(.file).filter { !data.ids.contains($0.id) }
        var warnings: [String] = []
        for setting in settingsFiles {
            for path in forgottenFolders(of: setting, later: later) {
                let isReportedAsLost = reportedLabels.contains("\(setting.place): folder \(path)")
                guard !isReportedAsLost else { continue }
                warnings.append(
                    "\(setting.place): \(setting.name) no longer names \(path), which still has data. Check that its service finds that data."
                )
            }
        }
        return warnings
    }

    private func forgottenFolders(of setting: LabSurvey.Item, later: [String: LabSurvey.Item]) -> [String] {
        guard let namedBefore = setting.namedFolders, let stillNamed = later[setting.id]?.namedFolders else {
            return []
        }
        return namedBefore.subtracting(stillNamed).sorted().filter { folder in
            data.files.contains { file in
                guard file.machine == setting.place, file.path.isAt(folder) else { return false }
                let stillExists = later[file.item.id] != nil
                let isInNamedFolder = stillNamed.contains(where: file.path.isAt)
                return stillExists && !isInNamedFolder
            }
        }
    }
}
