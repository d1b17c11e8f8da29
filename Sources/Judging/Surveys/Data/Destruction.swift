/// The data that the fault of one case has destroyed.
///
/// It also lists other data of the same services that no drill ever destroys. The restore of that data is untested.
package struct Destruction: Sendable {
    private struct UntestedFiles {
        let part: LabData.Part
        let files: [LabFile]
    }

    /// The labels of the databases, volumes and data folders that were destroyed completely.
    package private(set) var whole: [String] = []
    /// The labels of the databases, volumes and data folders that were damaged, but do not count as fully destroyed.
    ///
    /// Each has lost only some of its files, or the user has allowed it to differ after the recovery.
    package private(set) var partial: [String] = []
    /// The labels or paths of the data that no drill destroys, by the name of its service.
    ///
    /// The restore of such data is never tested. Only the services damaged by this case are listed.
    package private(set) var neverDestroyed: [String: [String]] = [:]

    /// Finds the data that one case has destroyed.
    ///
    /// `own` is the data that this case's fault names, and `others` the data that the faults of all other cases name.
    package init(
        in before: LabSurvey, history: CaseHistory, own: Targets, others: Targets,
        comparison: SurveyComparison
    ) {
        let destroyedIDs = comparison.destroyed
        guard !destroyedIDs.isEmpty || !own.databases.isEmpty else { return }
        let data = LabData(in: before, newBackups: Self.possibleBackupFiles(in: history))
        let allowedIDs = Self.idsAllowedToDiffer(in: comparison)

        var affectedServices: Set<String> = []
        for part in data.parts {
            guard let lostFiles = Self.lostFiles(of: part, fault: own, destroyedIDs: destroyedIDs) else {
                continue
            }
            record(part, lostFiles: lostFiles, idsAllowedToDiffer: allowedIDs)
            affectedServices.formUnion(lostFiles.flatMap(\.services))
        }
        let untested = Self.untestedFiles(
            in: data, faults: Targets(joining: [own, others]), destroyedIDs: destroyedIDs)
        recordNeverDestroyed(untested, of: affectedServices, in: data)
    }

    /// Returns nil if the fault has not damaged the part.
    private static func lostFiles(of part: LabData.Part, fault: Targets, destroyedIDs: Set<String>)
        -> [LabFile]?
    {
        // If the fault names this data, all its files count as lost. The survey cannot show this for a dropped
        // database, because all databases of a server share their files.
        if fault.names(part) { return part.files }
        let files = part.files.filter { destroyedIDs.contains($0.item.id) }
        return files.isEmpty ? nil : files
    }

    private mutating func record(_ part: LabData.Part, lostFiles: [LabFile], idsAllowedToDiffer: Set<String>)
    {
        // If the user allows this data to differ, the drill does not prove a full restore.
        let ownIDs = [part.label] + part.files.map(\.item.id)
        let isAllowedToDiffer = !idsAllowedToDiffer.isDisjoint(with: ownIDs)
        if lostFiles.count == part.files.count, !isAllowedToDiffer {
            whole.append(part.label)
        } else {
            partial.append(part.label)
        }
    }

    private mutating func recordNeverDestroyed(
        _ untested: [UntestedFiles], of services: Set<String>, in data: LabData
    ) {
        for service in services {
            let names = untested.flatMap { Self.namesForReport(of: service, among: $0, in: data) }
            if !names.isEmpty { neverDestroyed[service] = names }
        }
    }

    /// Returns the paths of all files outside the data folders just after the backup, by their machines.
    ///
    /// Most of them are not backups. ``LabData`` finds the backups by removing the paths that existed before.
    private static func possibleBackupFiles(in history: CaseHistory) -> [String: Set<String>] {
        var paths: [String: Set<String>] = [:]
        for file in history.afterBackup.items(.file) where file.isOutsideDataFolders {
            paths[file.place, default: []].insert(file.path)
        }
        return paths
    }

    private static func idsAllowedToDiffer(in comparison: SurveyComparison) -> Set<String> {
        var ids: Set<String> = []
        for item in comparison.declared.map(\.item) {
            ids.insert(item.id)
            if let parentID = item.parentID { ids.insert(parentID) }
            if let server = item.server { ids.insert(server) }
        }
        return ids
    }

    private static func untestedFiles(in data: LabData, faults: Targets, destroyedIDs: Set<String>)
        -> [UntestedFiles]
    {
        func isUntested(_ file: LabFile) -> Bool {
            let isDestroyedByAnyFault = destroyedIDs.contains(file.item.id) || faults.has(file)
            return !isDestroyedByAnyFault
        }
        // A fault can also name a database instead of files. The restore of that whole database is then tested.
        let otherData = data.parts.filter { part in !faults.names(part) }
        return otherData.map { part in UntestedFiles(part: part, files: part.files.filter(isUntested)) }
    }

    private static func namesForReport(of service: String, among untested: UntestedFiles, in data: LabData)
        -> [String]
    {
        let serviceFiles = untested.files.filter { $0.services.contains(service) }
        guard !serviceFiles.isEmpty else { return [] }
        let isWholePart = serviceFiles.count == untested.part.files.count
        if isWholePart { return [untested.part.label] }
        return data.paths(around: serviceFiles).map { place in "\(place.machine): \(place.path)" }
    }
}
