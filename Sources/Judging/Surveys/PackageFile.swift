/// A file that a Debian package has installed, and that was changed or deleted after the first survey.
///
/// Packages install too many files to list them all. So a later survey lists only those that have changed.
struct PackageFile: Codable, Sendable, Equatable {
    let path: String
    /// The facts of the file in the first survey, such as its mode.
    let was: [String: String]
    /// The facts of the file now; nil if the file is gone.
    let now: [String: String]?
}

extension LabSurvey.Item {
    /// One finding for each changed file that a Debian package has installed.
    ///
    /// Only the item for a machine's root folder lists such files. For any other item, the result is empty.
    var packageFindings: [SurveyComparison.ItemFinding] {
        (packageFiles ?? []).map { file in
            var old = Self(.file, file.path, in: place)
            old.facts = file.was
            old.isPeripheral = true
            guard let facts = file.now else { return .init(item: old, changes: [.gone]) }
            var new = old
            new.facts = facts
            return .init(item: old, changes: ItemComparison(old: old, new: new).changes)
        }
    }
}

extension LabSurvey {
    /// The ids of the files that were changed or deleted after the first survey, among those that Debian has installed.
    var changedPackageFiles: Set<String> { Set(items.flatMap(\.packageFindings).map(\.item.id)) }
}
