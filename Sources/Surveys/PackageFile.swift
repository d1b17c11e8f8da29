/// A file of a package that was unmodified in the first survey, and has changed since then.
///
/// A machine has so many files of packages that the survey does not create an item for each of them.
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
