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
    /// The ids of ``contents`` and of their parents, such as a table's database and server.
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

    /// Returns the data files of the given databases, volumes and folders, without duplicates and without settings
    /// files.
    ///
    /// Duplicates occur because the databases of one server share their files.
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

    /// Returns the survey's items for the given files.
    ///
    /// For an SQLite file, the result includes its tables.
    func contents(of someFiles: [LabFile]) -> [LabSurvey.Item] {
        let fileIDs = Set(someFiles.map(\.item.id))
        func isInDatabaseFile(_ item: LabSurvey.Item) -> Bool {
            guard !item.kind.isInFolder, let parentID = item.parentID else { return false }
            return fileIDs.contains(parentID)
        }
        return contents.filter { item in fileIDs.contains(item.id) || isInDatabaseFile(item) }
    }

    /// Returns the databases, volumes and folders that contain the user's data.
    private static func dataParts(in survey: LabSurvey, origins: Origins) -> [LabData.Part] {
        // `drilled` lists what the faults of the drills damage. A whole machine does not tell which folders have data.
        var damagedByDrills = origins.drilled
        damagedByDrills.machines = []
        // Here, "the base" means the built-in cluster. The folders of its own programs contain no data of the user.
        let foldersOfBuiltInCluster = origins.ofTheBase
        return LabData(in: survey, newBackups: origins.backups).parts.filter { part in
            guard !part.isAmong(foldersOfBuiltInCluster) else { return false }
            // A folder that no service uses counts as data only if a drill damages it, which shows that the user cares
            // about it.
            return !part.isUnused || damagedByDrills.touches(part)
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
            // A secret in a server such as Vault is always data.
            if isInServer { return true }
            // A Kubernetes Secret is data only if it has a value that is not in Git, such as a random password.
            return !origins.generatedWords(of: item).isEmpty
        case .definition:
            // Most items of this kind are settings, such as a database function or a Kubernetes Service. The exception
            // is a key that Vault has generated, because nobody can create the same key again.
            return !item.keysOfVault.isEmpty
        default:
            return dataFileIDs.contains(item.id)
        }
    }
}

extension LabSurvey.Item {
    /// Whether this is a file or a folder in which a database server stores its data.
    var isStorageOfServer: Bool { isRewrittenByProgram && server != nil }

    /// Whether this item is a Kubernetes Secret.
    ///
    /// The survey sets ``words`` for no other item.
    var isKubernetesSecret: Bool { words != nil }

    /// Whether this is a table or another item into which a drill writes its test records.
    var hasTestRecordsOfDrill: Bool { name.contains(/drill.ledger/) }

    /// The fields of this item that identify a key generated by Vault; empty if the item is not such a key.
    ///
    /// An encryption key has one field for each version. A certificate authority has the field `subject_key_id`.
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
