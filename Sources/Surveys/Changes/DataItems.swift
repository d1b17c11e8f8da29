/// The items of a survey that are data, as the table of all data has it; all others are settings and programs.
package struct DataItems: Sendable {
    /// The rows of that table.
    package let parts: [LabData.Part]
    /// Their files, without those that tasks have installed.
    let files: [LabFile]
    /// All that has content: those files, and tables, keys, records and secrets.
    let contents: [LabSurvey.Item]
    /// The ids of the contents, and of the servers, databases, mounts and top folders that they are in.
    package let ids: Set<String>

    package init(in survey: LabSurvey, origins: Origins) {
        var named = origins.drilled
        named.machines = []
        parts = LabData(in: survey, newBackups: origins.backups).parts.filter {
            !$0.isAmong(origins.ofTheBase) && (!$0.isUnused || named.touches($0))
        }
        var ofFiles: Set<String> = []
        files = parts.flatMap(\.files).filter {
            !origins.isSetting($0) && ofFiles.insert($0.item.id).inserted
        }
        contents = survey.items.filter { item in
            switch item.kind {
            case .table, .sequence: item.server != nil || item.parentID.map(ofFiles.contains) == true
            case .database: item.server != nil || ofFiles.contains(item.id)
            case .keyspace, .dump: item.worth != .none
            case .secret: item.server != nil || !origins.generatedWords(of: item).isEmpty
            case .definition: !item.keysOfVault.isEmpty
            default: ofFiles.contains(item.id)
            }
        }
        ids = Set(contents.flatMap { [$0.id, $0.parentID, $0.server] }.compactMap(\.self))
    }

    /// The contents of some of its files: each file, and the tables of those that are databases.
    func contents(of some: [LabFile]) -> [LabSurvey.Item] {
        let own = Set(some.map(\.item.id))
        return contents.filter {
            own.contains($0.id) || !$0.kind.isInFolder && $0.parentID.map(own.contains) == true
        }
    }
}

extension LabSurvey.Item {
    /// The parts of a record in Vault that stand for a key which Vault has made, such as an authority's.
    var keysOfVault: [String: String] {
        guard place == "vault" else { return [:] }
        return parts.filter { $0.key.hasPrefix("version ") || $0.key == "setting subject_key_id" }
    }

    /// The same without what a change may edit, such as its owner, its grants and its indexes.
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
