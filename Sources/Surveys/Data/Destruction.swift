/// The data that the fault of a case has destroyed, and the other data of the same services that no drill destroys.
package struct Destruction: Sendable {
    /// The files of one part of the data that no fault destroys.
    private struct SparedFiles {
        let part: LabData.Part
        let files: [LabFile]
    }

    /// The labels of the parts of the data that were destroyed completely.
    package private(set) var whole: [String] = []
    /// The labels of the parts that have lost only some files, or that the case allows to differ.
    package private(set) var partial: [String] = []
    /// For each service that has lost data, the places of its other data, which no fault destroys.
    package private(set) var neverDestroyed: [String: [String]] = [:]

    /// Finds the data that one case has destroyed.
    ///
    /// - Parameters:
    ///   - own: The data that the case's fault names. Only these names show which database of a server was emptied.
    ///   - others: The data that the faults of all other cases name.
    ///   - comparison: The case's result. Declared data is not known to be restored, so it counts only as ``partial``.
    package init(
        in before: LabSurvey, history: CaseHistory, own: Targets, others: Targets,
        comparison: SurveyComparison
    ) {
        let destroyedIDs = comparison.destroyed
        guard !destroyedIDs.isEmpty || !own.databases.isEmpty else { return }
        let data = LabData(in: before, newBackups: Self.backupFiles(in: history))
        let declaredIDs = Self.declaredIDs(in: comparison)

        var affectedServices: Set<String> = []
        for part in data.parts {
            let isNamed = own.names(part)
            let lostFiles = isNamed ? part.files : part.files.filter { destroyedIDs.contains($0.item.id) }
            guard isNamed || !lostFiles.isEmpty else { continue }
            affectedServices.formUnion(lostFiles.flatMap(\.services))
            let isDeclared = !declaredIDs.isDisjoint(with: [part.label] + part.files.map(\.item.id))
            if lostFiles.count == part.files.count, !isDeclared {
                whole.append(part.label)
            } else {
                partial.append(part.label)
            }
        }

        let spared = Self.sparedFiles(
            in: data, by: Targets(joining: [own, others]), destroyedIDs: destroyedIDs)
        for service in affectedServices {
            let places = spared.flatMap { Self.places(of: service, among: $0, in: data) }
            if !places.isEmpty { neverDestroyed[service] = places }
        }
    }

    /// Returns the paths of the files outside the data folders just after the backup, by their machines.
    private static func backupFiles(in history: CaseHistory) -> [String: Set<String>] {
        var paths: [String: Set<String>] = [:]
        for file in history.afterBackup.items(.file) where file.isExtra {
            paths[file.place, default: []].insert(file.path)
        }
        return paths
    }

    /// Returns the ids of the declared items, and of the parents and servers that contain them.
    private static func declaredIDs(in comparison: SurveyComparison) -> Set<String> {
        var ids: Set<String> = []
        for item in comparison.declared.map(\.item) {
            ids.insert(item.id)
            if let parentID = item.parentID { ids.insert(parentID) }
            if let server = item.server { ids.insert(server) }
        }
        return ids
    }

    private static func sparedFiles(in data: LabData, by faults: Targets, destroyedIDs: Set<String>)
        -> [SparedFiles]
    {
        var spared: [SparedFiles] = []
        for part in data.parts where !faults.names(part) {
            let files = part.files.filter { file in !destroyedIDs.contains(file.item.id) && !faults.has(file)
            }
            spared.append(SparedFiles(part: part, files: files))
        }
        return spared
    }

    /// Names the spared files of one service, by the part's label if they are the whole part, and otherwise by paths.
    private static func places(of service: String, among spared: SparedFiles, in data: LabData) -> [String] {
        let files = spared.files.filter { $0.services.contains(service) }
        guard !files.isEmpty else { return [] }
        if files.count == spared.part.files.count { return [spared.part.label] }
        return data.paths(around: files).map { file in "\(file.machine): \(file.path)" }
    }
}
