/// Records where the files and the Secrets of a lab came from, in order to tell settings from data.
package struct Origins: Codable, Sendable {
    /// The paths that tasks had installed before the change.
    package var installed: Set<String> = []
    /// The paths that the change's tasks have installed, and that are not in ``installed``.
    package var newlyInstalled: Set<String> = []
    /// The digests of the lab's files and secret words that also occur in the base's repositories.
    ///
    /// They are a subset of ``LabSurvey/contentDigests`` and ``LabSurvey/wordDigests``.
    package var inRepository: Set<String> = []
    /// The top folders that contain the programs of a built-in base, and none of the user's data.
    package var ofTheBase: [String] = []
    /// The files that the base's backup jobs have written, by their machines.
    package var backups: [String: Set<String>] = [:]
    /// The data that is named in the faults of the project's drills.
    package var drilled = Targets()
    /// The ids of the files that their service creates again when it starts, as a ``RemakeTrial`` has shown.
    package var remadeFiles: Set<String>?

    package init() {}

    /// The origins for a survey after the change, where the files that the change installed are settings too.
    package var afterTheChange: Origins {
        var later = self
        later.installed.formUnion(newlyInstalled)
        return later
    }

    /// Whether a file is a setting, which means that the base's repository or a program can create it again.
    ///
    /// A change cannot turn data into a setting by writing to it.
    func isSetting(_ file: LabFile) -> Bool {
        // A checkout is recognized by its HEAD file, which every clone writes.
        guard file.item.kind != .repository else { return installed.contains("\(file.path)/HEAD") }
        guard file.item.kind == .file, !file.item.isWhole else { return false }
        if file.item.isCopy == true || remadeFiles?.contains(file.item.id) == true { return true }
        if installed.contains(file.path) { return true }
        guard let digest = file.item.facts["content"] else { return false }
        return inRepository.contains(digest)
    }

    /// Returns the generated words of a Secret, such as passwords, by the names of their fields.
    ///
    /// A word counts as generated if no repository contains it, either as plain text or in Base64.
    func generatedWords(of secret: LabSurvey.Item) -> [String: Set<String>] {
        var wordsByField: [String: Set<String>] = [:]
        for (field, words) in secret.words ?? [:] {
            let isEncodedInRepository = !words.encoded.isEmpty && words.encoded.isSubset(of: inRepository)
            guard !isEncodedInRepository else { continue }
            let generated = words.plain.subtracting(inRepository)
            if !generated.isEmpty { wordsByField[field] = generated }
        }
        return wordsByField
    }
}

extension LabSurvey {
    /// The digests of the contents of all surveyed files.
    package var contentDigests: Set<String> { Set(items(.file).compactMap { $0.facts["content"] }) }

    /// The digests of the words in all surveyed Secrets, both as plain text and in Base64.
    package var wordDigests: Set<String> {
        let fields = items.compactMap(\.words).flatMap(\.values)
        return Set(fields.flatMap { $0.plain.union($0.encoded) })
    }
}
