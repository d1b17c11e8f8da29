/// Records where the files and the Secrets of a lab came from, in order to tell settings from data.
package struct Origins: Codable, Sendable {
    /// The paths that Ansible tasks had installed before the change.
    package var installed: Set<String> = []
    /// The paths that Ansible tasks have installed during the change, and that are not in ``installed``.
    package var newlyInstalled: Set<String> = []
    /// The digests of the files and of the values in Secrets that a Git repository also contained before the change.
    ///
    /// They do not count as data, because they can be deployed again from the repository.
    package var inRepository: Set<String> = []
    /// The folders and systemd units of the built-in cluster's own programs, which contain none of the user's data.
    package var ofTheBase: [String] = []
    /// The files that the backup jobs wrote before the change, by their machines.
    package var backups: [String: Set<String>] = [:]
    /// The paths, databases, claims and machines that the project's drills break.
    package var drilled = Targets()
    /// The ids of the files that a service creates again at its start if they are missing (see ``RemakeTrial``).
    package var remadeFiles: Set<String>?
    /// The values that the change has replaced in its files, among which a new version is.
    package var edits: SourceEdits?

    package init() {}

    /// A copy in which the ``newlyInstalled`` paths also count as ``installed``.
    package var afterTheChange: Origins {
        var later = self
        later.installed.formUnion(newlyInstalled)
        return later
    }

    /// Whether a file is a setting and not data, which means that a repository or a program can create it again.
    ///
    /// It ignores ``newlyInstalled``, so that a data file stays data if the change overwrites it.
    func isSetting(_ file: LabFile) -> Bool {
        if file.item.kind == .repository {
            let isClonedByAnsible = installed.contains("\(file.path)/HEAD")
            return isClonedByAnsible
        }
        let isOrdinaryFile = file.item.kind == .file && !file.item.isRewrittenByProgram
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
    package var contentDigests: Set<String> { Set(items(.file).compactMap { $0.facts["content"] }) }

    /// The digests of all possible passwords in the Kubernetes Secrets.
    ///
    /// They are used to find out which passwords are also in Git. A file there may have a Secret's value as plain text
    /// or in Base64, so the set has digests for both forms.
    package var wordDigests: Set<String> {
        let fields = items.compactMap(\.words).flatMap(\.values)
        return Set(fields.flatMap { $0.plain.union($0.encoded) })
    }
}
