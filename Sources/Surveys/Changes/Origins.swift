/// Records where the files and the Secrets of a lab came from, in order to tell settings from data.
package struct Origins: Codable, Sendable {
    /// The paths that Ansible tasks had installed before the change.
    package var installed: Set<String> = []
    /// The paths that Ansible tasks have installed during the change, and that are not in ``installed``.
    package var newlyInstalled: Set<String> = []
    /// The digests of the content that the lab had before the change, and that a repository has too.
    ///
    /// Such content is not data, because it can be deployed again. Each digest is that of a whole file, or of one word in a
    /// Kubernetes Secret.
    package var inRepository: Set<String> = []
    /// The folders of the built-in cluster's own programs, such as `/opt/gitops`, which contain none of the user's data.
    package var ofTheBase: [String] = []
    /// The files that the backup jobs wrote before the change, by their machines.
    package var backups: [String: Set<String>] = [:]
    /// The paths, databases, claims and machines that the faults of the project's drills name.
    package var drilled = Targets()
    /// The ids of the files that a service creates again at its start if they are missing (see ``RemakeTrial``).
    package var remadeFiles: Set<String>?

    package init() {}

    /// A copy in which ``installed`` also has the paths that the change has installed, so that they count as settings.
    package var afterTheChange: Origins {
        var later = self
        later.installed.formUnion(newlyInstalled)
        return later
    }

    /// Whether a file is a setting, which means that a repository or a program can create it again.
    ///
    /// The paths in ``newlyInstalled`` are not considered. So a data file stays data if the change overwrites it.
    func isSetting(_ file: LabFile) -> Bool {
        // A Git repository is a setting if a task has cloned it. Every clone writes the file HEAD.
        guard file.item.kind != .repository else { return installed.contains("\(file.path)/HEAD") }
        let isOrdinaryFile = file.item.kind == .file && !file.item.isWhole
        guard isOrdinaryFile else { return false }
        let isCopyOfProgramFile = file.item.isCopy == true
        let isRemadeByService = remadeFiles?.contains(file.item.id) == true
        let isContentInRepository = file.item.facts["content"].map(inRepository.contains) == true
        return installed.contains(file.path) || isCopyOfProgramFile || isRemadeByService
            || isContentInRepository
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
