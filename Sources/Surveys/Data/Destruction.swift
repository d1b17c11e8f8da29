/// The data that the fault of one case has destroyed.
///
/// It also lists the data that belongs to the same services, but that no drill destroys.
package struct Destruction: Sendable {
    /// The files of one database, volume or data folder that no drill destroys.
    private struct SparedFiles {
        let part: LabData.Part
        let files: [LabFile]
    }

    /// The labels of the databases, volumes and data folders that were destroyed completely.
    package private(set) var whole: [String] = []
    /// The labels of the databases, volumes and data folders that were damaged, but do not count as fully destroyed.
    ///
    /// Each has lost only some of its files, or the user has allowed it to differ after the recovery.
    package private(set) var partial: [String] = []
    /// The data whose restore is never tested, by the name of its service.
    ///
    /// A service is listed if this case has destroyed some of its data, while it has other data that no drill destroys. Each
    /// entry is the label or the path of such other data.
    package private(set) var neverDestroyed: [String: [String]] = [:]

    /// Finds the data that one case has destroyed.
    ///
    /// - Parameters:
    ///   - before: The survey before the fault.
    ///   - own: The data that this case's fault names.
    ///   - others: The data that the faults of all other cases name.
    ///   - comparison: The comparison of the surveys before the fault and after the recovery.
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
            guard let lostFiles = Self.lostFiles(of: part, fault: own, destroyedIDs: destroyedIDs) else {
                continue
            }
            record(part, lostFiles: lostFiles, idsAllowedToDiffer: allowedIDs)
            affectedServices.formUnion(lostFiles.flatMap(\.services))
        }
        let spared = Self.sparedFiles(
            in: data, by: Targets(joining: [own, others]), destroyedIDs: destroyedIDs)
        recordNeverDestroyed(spared, of: affectedServices, in: data)
    }

    /// Returns the files that a database, a volume or a data folder has lost; nil if the fault has not damaged it.
    private static func lostFiles(of part: LabData.Part, fault: Targets, destroyedIDs: Set<String>)
        -> [LabFile]?
    {
        // The databases of one server share their files. So only the name in the fault shows which one was destroyed.
        if fault.names(part) { return part.files }
        let files = part.files.filter { destroyedIDs.contains($0.item.id) }
        return files.isEmpty ? nil : files
    }

    /// Adds a damaged database, volume or data folder to ``whole`` or to ``partial``.
    private mutating func record(_ part: LabData.Part, lostFiles: [LabFile], idsAllowedToDiffer: Set<String>)
    {
        // If data may differ after the recovery, the case does not show that all of it is restored.
        let isAllowedToDiffer = !idsAllowedToDiffer.isDisjoint(with: [part.label] + part.files.map(\.item.id))
        if lostFiles.count == part.files.count, !isAllowedToDiffer {
            whole.append(part.label)
        } else {
            partial.append(part.label)
        }
    }

    /// Fills ``neverDestroyed`` with the files of each service that no drill destroys.
    private mutating func recordNeverDestroyed(
        _ spared: [SparedFiles], of services: Set<String>, in data: LabData
    ) {
        for service in services {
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

    /// Returns the files that no drill destroys, for each database, volume and data folder.
    ///
    /// - Parameters:
    ///   - faults: The data that the faults of all cases name.
    ///   - destroyedIDs: The ids of the items that the present case was seen to destroy.
    private static func sparedFiles(in data: LabData, by faults: Targets, destroyedIDs: Set<String>)
        -> [SparedFiles]
    {
        func isSpared(_ file: LabFile) -> Bool { !destroyedIDs.contains(file.item.id) && !faults.has(file) }
        let partsNotNamed = data.parts.filter { !faults.names($0) }
        return partsNotNamed.map { part in SparedFiles(part: part, files: part.files.filter(isSpared)) }
    }

    /// Returns the names under which a report lists the files in `spared` that belong to one service.
    ///
    /// If these files are a whole database, volume or data folder, its label is the only name. Otherwise paths are used.
    private static func places(of service: String, among spared: SparedFiles, in data: LabData) -> [String] {
        let files = spared.files.filter { $0.services.contains(service) }
        guard !files.isEmpty else { return [] }
        if files.count == spared.part.files.count { return [spared.part.label] }
        return data.paths(around: files).map { file in "\(file.machine): \(file.path)" }
    }
}
