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

    package init(in survey: LabSurvey, origins: Origins) {
        parts = Self.dataParts(in: survey, origins: origins)
        var fileIDs: Set<String> = []
        var files: [LabFile] = []
        for file in parts.flatMap(\.files) where !origins.isSetting(file) {
            if fileIDs.insert(file.item.id).inserted { files.append(file) }
        }
        self.files = files
        contents = survey.items.filter { Self.containsData($0, fileIDs: fileIDs, origins: origins) }
        let idsWithParents = contents.flatMap { [$0.id, $0.parentID, $0.server] }
        ids = Set(idsWithParents.compactMap(\.self))
    }

    /// Returns the items for the given files, and the tables of each file that is a database.
    func contents(of someFiles: [LabFile]) -> [LabSurvey.Item] {
        let fileIDs = Set(someFiles.map(\.item.id))
        return contents.filter { item in
            if fileIDs.contains(item.id) { return true }
            // The files in a folder are not added. Only a database brings its child items along.
            guard !item.kind.isInFolder, let parentID = item.parentID else { return false }
            return fileIDs.contains(parentID)
        }
    }

    /// Returns the databases, volumes and folders that contain the user's data.
    ///
    /// The folders of the built-in cluster's own programs are left out. So is a folder that no service uses, unless the
    /// fault of a drill names that folder. It is not enough that a fault destroys the folder's whole machine.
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
        // A Kubernetes Secret is data only if it has a value that no repository contains, such as a password.
        case .secret: isInServer || !origins.generatedWords(of: item).isEmpty
        case .definition: !item.keysOfVault.isEmpty
        default: fileIDs.contains(item.id)
        }
    }
}

extension LabSurvey.Item {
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
