/// The items of a survey that are data, according to ``LabData``.
///
/// All other items are settings and programs, which a change may edit.
package struct DataItems: Sendable {
    /// The databases, volumes and data folders of the lab.
    package let parts: [LabData.Part]
    /// The files of ``parts``, without the settings, such as the files that tasks have installed.
    let files: [LabFile]
    /// The items that contain data: the ``files``, and also tables, keys, records and secrets.
    let contents: [LabSurvey.Item]
    /// The ids of ``contents``, and of the servers, databases, mounts and top folders around them.
    package let ids: Set<String>

    package init(in survey: LabSurvey, origins: Origins) {
        parts = Self.dataParts(in: survey, origins: origins)
        var fileIDs: Set<String> = []
        var files: [LabFile] = []
        for file in parts.flatMap(\.files) where !origins.isSetting(file) {
            if fileIDs.insert(file.item.id).inserted { files.append(file) }
        }
        self.files = files
        contents = survey.items.filter { Self.containsData($0, fileIDs: fileIDs, origins: origins) }
        let ownAndOuterIDs = contents.flatMap { [$0.id, $0.parentID, $0.server] }
        ids = Set(ownAndOuterIDs.compactMap(\.self))
    }

    /// Returns the items for the given files, and the tables of each file that is a database.
    func contents(of someFiles: [LabFile]) -> [LabSurvey.Item] {
        let fileIDs = Set(someFiles.map(\.item.id))
        return contents.filter { item in
            if fileIDs.contains(item.id) { return true }
            guard !item.kind.isInFolder, let parentID = item.parentID else { return false }
            return fileIDs.contains(parentID)
        }
    }

    /// Returns the lab's data, without the programs of a built-in base.
    ///
    /// A folder that no service uses counts only if a drill's fault names it. A fault that names just the
    /// folder's machine is not enough.
    private static func dataParts(in survey: LabSurvey, origins: Origins) -> [LabData.Part] {
        var namedByFaults = origins.drilled
        namedByFaults.machines = []
        return LabData(in: survey, newBackups: origins.backups).parts.filter { part in
            guard !part.isAmong(origins.ofTheBase) else { return false }
            return !part.isUnused || namedByFaults.touches(part)
        }
    }

    private static func containsData(_ item: LabSurvey.Item, fileIDs: Set<String>, origins: Origins) -> Bool {
        let isInServer = item.server != nil
        return switch item.kind {
        case .table, .sequence: isInServer || item.parentID.map(fileIDs.contains) == true
        case .database: isInServer || fileIDs.contains(item.id)
        case .keyspace, .dump: item.worth != .none
        case .secret: isInServer || !origins.generatedWords(of: item).isEmpty
        case .definition: !item.keysOfVault.isEmpty
        default: fileIDs.contains(item.id)
        }
    }
}

extension LabSurvey.Item {
    /// The parts of a Vault record that identify a key that Vault has generated, such as the key of a CA.
    var keysOfVault: [String: String] {
        guard place == "vault" else { return [:] }
        return parts.filter { name, _ in name.hasPrefix("version ") || name == "setting subject_key_id" }
    }

    /// A copy without the properties that a change may edit, such as the owner, the grants and the indexes.
    var onlyContent: Self {
        var bare = self
        bare.packageFiles = nil
        bare.facts = kind == .file ? facts.filter { ["content", "size", "type"].contains($0.key) } : [:]
        if ![.machine, .server, .repository].contains(kind) { bare.states = [] }
        bare.parts =
            switch kind {
            case .secret: parts
            case .definition: keysOfVault
            case .repository: parts.filter { $0.key.hasPrefix("the target of ") }
            default: [:]
            }
        return bare
    }
}
