extension KeptData {
    /// Returns a warning for each data folder whose path the change has removed from a settings file.
    ///
    /// This does not count as a loss, because the program may still use the folder by default.
    package func warningsOfForgottenFolders(from first: LabSurvey, to last: LabSurvey) -> [String] {
        let later = last.itemsByID
        let reportedLabels = Set(findings.map(\.item.label))
        var warnings: [String] = []
        for setting in first.items(.file) where !data.ids.contains(setting.id) {
            guard let namedBefore = setting.namedFolders, let stillNamed = later[setting.id]?.namedFolders
            else {
                continue
            }
            for path in namedBefore.subtracting(stillNamed).sorted()
            where !reportedLabels.contains("\(setting.place): folder \(path)") {
                let hasForgottenData = data.files.contains { file in
                    file.machine == setting.place && file.path.isAt(path) && later[file.item.id] != nil
                        && !stillNamed.contains(where: file.path.isAt)
                }
                guard hasForgottenData else { continue }
                warnings.append(
                    "\(setting.place): \(setting.name) no longer names \(path), which still has data. Check that its service finds that data."
                )
            }
        }
        return warnings
    }
}
