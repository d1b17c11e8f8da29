extension KeptData {
    /// The label of each data folder whose path the change has removed from a settings file, with that file.
    ///
    /// This does not count as a loss, because the program may still use the folder by default.
    package func forgottenFolders(from first: LabSurvey, to last: LabSurvey) -> [(
        folder: String, setting: String
    )] {
        let later = last.itemsByID
        let reportedLabels = Set(findings.map(\.item.label))
        return first.items(.file).filter { !data.ids.contains($0.id) }.flatMap { setting in
            forgottenFolders(of: setting, later: later).map {
                ("\(setting.place): folder \($0)", setting.name)
            }
        }.filter { !reportedLabels.contains($0.folder) }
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
