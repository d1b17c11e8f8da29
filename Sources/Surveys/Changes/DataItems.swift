/// The items of a survey that are data, according to ``LabData``.
///
/// All other items are settings and programs, which a change may edit.
package struct DataItems: Sendable {
    /// The databases, volumes and data folders of the lab.
    package let parts: [LabData.Part]
    /// The data files in ``parts``.
    ///
    /// Settings are left out, for example a file that an Ansible task has installed in a data folder.
    let files: [LabFile]
    /// The items that contain data: the ``files``, and also tables, keys, records and secrets.
    let contents: [LabSurvey.Item]
    /// The ids of ``contents``, and of the servers, databases, Vault mounts, volumes and folders that are their parents.
    package let ids: Set<String>

    /// Picks the data from a survey, and uses `origins` to tell it from settings.
    package init(in survey: LabSurvey, origins: Origins) {
        parts = Self.dataParts(in: survey, origins: origins)
        files = Self.distinctFiles(of: parts, withoutSettingsOf: origins)
        let fileIDs = Set(files.map(\.item.id))
        contents = survey.items.filter { Self.containsData($0, dataFileIDs: fileIDs, origins: origins) }
        let idsWithParents = contents.flatMap { [$0.id, $0.parentID, $0.server] }
        ids = Set(idsWithParents.compactMap(\.self))
    }

    /// Returns the files of the parts that are not settings, each only once.
    ///
    /// A file can be in several parts, because the databases of one server share their files.
    private static func distinctFiles(of parts: [LabData.Part], withoutSettingsOf origins: Origins)
        -> [LabFile]
    {
        var seenIDs: Set<String> = []
        var files: [LabFile] = []
        for file in parts.flatMap(\.files) where !origins.isSetting(file) {
            if seenIDs.insert(file.item.id).inserted { files.append(file) }
        }
        return files
    }

    /// Returns the items for the given files, and the tables of each file that is a database.
    func contents(of someFiles: [LabFile]) -> [LabSurvey.Item] {
        let fileIDs = Set(someFiles.map(\.item.id))
        func isInDatabaseFile(_ item: LabSurvey.Item) -> Bool {
            guard !item.kind.isInFolder, let parentID = item.parentID else { return false }
            return fileIDs.contains(parentID)
        }
        return contents.filter { item in fileIDs.contains(item.id) || isInDatabaseFile(item) }
    }

    /// Returns the databases, volumes and folders that contain the user's data.
    ///
    /// The folders of the built-in cluster's own programs are left out. A folder that no service uses is included only if
    /// the fault of a drill names it.
    private static func dataParts(in survey: LabSurvey, origins: Origins) -> [LabData.Part] {
        var namedByFaults = origins.drilled
        // A fault that destroys a whole machine does not show that each folder on it has data.
        namedByFaults.machines = []
        return LabData(in: survey, newBackups: origins.backups).parts.filter { part in
            let isOfBuiltInCluster = part.isAmong(origins.ofTheBase)
            guard !isOfBuiltInCluster else { return false }
            return !part.isUnused || namedByFaults.touches(part)
        }
    }

    /// Whether an item contains data, which a change must keep.
    private static func containsData(_ item: LabSurvey.Item, dataFileIDs: Set<String>, origins: Origins)
        -> Bool
    {
        let isInServer = item.server != nil
        switch item.kind {
        case .table, .sequence:
            let isInDataFile = item.parentID.map(dataFileIDs.contains) == true
            return isInServer || isInDataFile
        case .database:
            return isInServer || dataFileIDs.contains(item.id)
        case .keyspace, .dump:
            let isEasyToCreateAgain = item.worth == .none
            return !isEasyToCreateAgain
        case .secret:
            // A Kubernetes Secret is data only if it has a value that no repository contains, such as a password.
            return isInServer || !origins.generatedWords(of: item).isEmpty
        case .definition:
            // A definition is a setting, unless it stands for a key that Vault has generated.
            return !item.keysOfVault.isEmpty
        default:
            return dataFileIDs.contains(item.id)
        }
    }
}

extension LabSurvey.Item {
    /// Whether this is a file or a folder in which a database server stores its data.
    var isStorageOfServer: Bool { isWhole && server != nil }

    /// Whether this item is a Secret of Kubernetes, for which the survey has recorded the words in its fields.
    var isKubernetesSecret: Bool { words != nil }

    /// Whether this is a table or another item into which a drill writes its test records.
    var hasTestRecordsOfDrill: Bool { name.contains(/drill.ledger/) }

    /// The fields of this Vault item that identify a generated key, such as the key of a certificate authority.
    var keysOfVault: [String: String] {
        guard place == "vault" else { return [:] }
        return parts.filter { name, _ in name.hasPrefix("version ") || name == "setting subject_key_id" }
    }

    /// A copy of this item that has only its data.
    ///
    /// It lacks the properties that a change may edit, such as the owner, the grants and the indexes.
    var onlyContent: Self {
        var copy = self
        copy.packageFiles = nil
        copy.facts = kind == .file ? facts.filter { ["content", "size", "type"].contains($0.key) } : [:]
        if ![.machine, .server, .repository].contains(kind) { copy.states = [] }
        copy.parts =
            switch kind {
            case .secret: parts
            case .definition: keysOfVault
            case .repository: parts.filter { $0.key.hasPrefix("the target of ") }
            default: [:]
            }
        return copy
    }
}
