/// Where the files and the Secrets of a lab have come from, which tells its settings from its data.
package struct Origins: Codable, Sendable {
    /// The paths that tasks have installed, in the base and in the change.
    package var installed: Set<String> = [], newlyInstalled: Set<String> = []
    /// Those of ``LabSurvey/contentDigests`` and ``LabSurvey/wordDigests`` that the base's repositories have too.
    package var inRepository: Set<String> = []
    /// The top folders of a built-in base's own programs.
    package var ofTheBase: [String] = []
    /// The files that the base's jobs have written, by their machines.
    package var backups: [String: Set<String>] = [:]
    /// The data that the faults of the drills name.
    package var drilled = Targets()
    /// The ids of the files that a restart of their service brings back, as was tried in the base's lab.
    package var remadeFiles: Set<String>?

    package init() {}

    /// The origins for a survey that was made after the change, in which the files of its tasks are settings too.
    package var afterTheChange: Origins {
        var later = self
        later.installed.formUnion(newlyInstalled)
        return later
    }

    /// Whether the base's repository or one of its programs can make a file again.
    ///
    /// A change cannot turn data into a setting by writing to it.
    func isSetting(_ file: LabFile) -> Bool {
        // A checkout is known by a file that each clone writes.
        guard file.item.kind != .repository else { return installed.contains("\(file.path)/HEAD") }
        guard file.item.kind == .file, !file.item.isWhole else { return false }
        if file.item.isCopy == true || remadeFiles?.contains(file.item.id) == true { return true }
        return installed.contains(file.path) || file.item.facts["content"].map(inRepository.contains) == true
    }

    /// The words of a Secret that no repository has, so that something has generated them, by their fields.
    func generatedWords(of secret: LabSurvey.Item) -> [String: Set<String>] {
        (secret.words ?? [:]).filter { $1.encoded.isEmpty || !$1.encoded.isSubset(of: inRepository) }
            .mapValues { $0.plain.subtracting(inRepository) }
            .filter { !$1.isEmpty }
    }
}

extension LabSurvey {
    /// The digests of its files.
    package var contentDigests: Set<String> { Set(items(.file).compactMap { $0.facts["content"] }) }

    /// The digests of the words in its Secrets.
    package var wordDigests: Set<String> {
        Set(items.compactMap(\.words).flatMap(\.values).flatMap { $0.plain.union($0.encoded) })
    }
}
