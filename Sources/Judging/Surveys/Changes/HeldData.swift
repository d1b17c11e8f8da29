import Basics

extension [LabSurvey.Item] {
    /// How much data these items have, such as `500 rows and 40 files`; nil if they have none of the user's.
    var amountInWords: String? {
        let rows = filter(\.isTableOfTheUser).compactMap(\.count).reduce(0, +)
        let files = filter { ($0.kind.isInFolder || $0.kind == .volume) && !$0.hasTestRecordsOfDrill }
        // What a program keeps in one folder, or a repository, has no count of files.
        let fileCount = files.map { $0.kind == .file ? 1 : $0.kind == .repository ? 0 : $0.count ?? 0 }
            .reduce(0, +)
        let amounts = [(count: rows, noun: "row"), (count: fileCount, noun: "file")].filter { $0.count > 0 }
        return amounts.isEmpty ? nil : amounts.map { $0.count.counting($0.noun) }.joined(separator: " and ")
    }
}

extension LabSurvey.Item {
    /// For a lost database, volume or folder, how much data is lost with it.
    var heldData: String? { about["held"] }

    /// A copy for a finding, which knows the amount of `contents`, since those get no findings of their own.
    func holding(_ contents: [Self]) -> Self {
        var copy = self
        copy.about["held"] = contents.amountInWords
        return copy
    }
}
