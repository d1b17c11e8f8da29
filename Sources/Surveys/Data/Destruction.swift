/// The data that the fault of one case has destroyed.
///
/// It also lists the data that belongs to the same services, but that no drill destroys.
package struct Destruction: Sendable {
    /// The files of one database, volume or data folder that the fault of no case destroys.
    private struct SparedFiles {
        let part: LabData.Part
        let files: [LabFile]
    }

    /// The labels of the databases, volumes and data folders that were destroyed completely.
    package private(set) var whole: [String] = []
    /// The labels of the databases, volumes and data folders that have lost only some files, or that `mayDiffer` names.
    package private(set) var partial: [String] = []
    /// For each service that has lost data in this case, the labels or paths of its data that no case destroys.
    package private(set) var neverDestroyed: [String: [String]] = [:]

    /// Finds the data that one case has destroyed.
    ///
    /// - Parameters:
    ///   - own: The data that this case's fault names. The databases of one server share their files, so only these
    ///     names show which database was destroyed.
    ///   - others: The data that the faults of all other cases name.
    ///   - comparison: The comparison of the case's two surveys. If `mayDiffer` allows data to differ, the case does
    ///     not show that this data is restored. So such data counts only as ``partial``.
    package init(
        in before: LabSurvey, history: CaseHistory, own: Targets, others: Targets,
        comparison: SurveyComparison
    ) {
        let destroyedIDs = comparison.destroyed
        guard !destroyedIDs.isEmpty || !own.databases.isEmpty else { return }
        let data = LabData(in: before, newBackups: Self.backupFiles(in: history))
        let allowedIDs = Self.idsAllowedToDiffer(in: comparison)

        var affectedServices: Set<String> = []
        for part in data.parts {
            let isNamedByFault = own.names(part)
            let lostFiles =
                isNamedByFault ? part.files : part.files.filter { destroyedIDs.contains($0.item.id) }
            guard isNamedByFault || !lostFiles.isEmpty else { continue }
            affectedServices.formUnion(lostFiles.flatMap(\.services))
            let isAllowedToDiffer = !allowedIDs.isDisjoint(with: [part.label] + part.files.map(\.item.id))
            if lostFiles.count == part.files.count, !isAllowedToDiffer {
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

    /// Returns the paths of the backup files, by their machines.
    ///
    /// A file counts as a backup if the survey after the backup lists it outside the data folders.
    private static func backupFiles(in history: CaseHistory) -> [String: Set<String>] {
        var paths: [String: Set<String>] = [:]
        for file in history.afterBackup.items(.file) where file.isExtra {
            paths[file.place, default: []].insert(file.path)
        }
        return paths
    }

    /// Returns the ids of the items that differ as `mayDiffer` allows, and the ids of their parents and servers.
    private static func idsAllowedToDiffer(in comparison: SurveyComparison) -> Set<String> {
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

    /// Returns names for the files in `spared` that belong to one service.
    ///
    /// If these are all files of a database, a volume or a data folder, the result is its label. Otherwise it is paths.
    private static func places(of service: String, among spared: SparedFiles, in data: LabData) -> [String] {
        let files = spared.files.filter { $0.services.contains(service) }
        guard !files.isEmpty else { return [] }
        if files.count == spared.part.files.count { return [spared.part.label] }
        return data.paths(around: files).map { file in "\(file.machine): \(file.path)" }
    }
}
