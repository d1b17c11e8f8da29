/// A file that was as its package had shipped it in the first survey, and no longer is.
///
/// A machine has too many such files for each to be an item.
struct PackageFile: Codable, Sendable, Equatable {
    let path: String
    /// Its facts then and now; nil if it is gone.
    let was: [String: String], now: [String: String]?
}

extension LabSurvey.Item {
    /// What has become of the files of packages, if this is a machine's root folder.
    var packageFindings: [SurveyComparison.ItemFinding] {
        (packageFiles ?? []).map { file in
            var old = Self(.file, file.path, in: place)
            old.facts = file.was
            old.isExtra = true
            guard let facts = file.now else { return .init(item: old, changes: [.gone]) }
            var new = old
            new.facts = facts
            return .init(item: old, changes: ItemComparison(old: old, new: new).changes)
        }
    }
}

extension LabSurvey {
    /// The ids of the files of packages that have changed since the first survey.
    var changedPackageFiles: Set<String> { Set(items.flatMap(\.packageFindings).map(\.item.id)) }
}
