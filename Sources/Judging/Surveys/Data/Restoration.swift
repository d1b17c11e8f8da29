/// The data that a section of the runbook has restored.
///
/// To learn this, the tool takes a backup, runs the section, and compares the surveys before and after the section.
package struct Restoration: Sendable {
    /// A file, or a folder with all its contents.
    package struct Path: Sendable, Hashable {
        package let machine: String
        package let name: String
        package let isFolder: Bool
    }

    package let restarted: [LabSurvey.Item]
    /// The database servers whose files the section has replaced.
    ///
    /// All files of these servers count as restored.
    package let servers: [LabSurvey.Item]
    package private(set) var paths: [Path] = []
    /// The Kubernetes volume claims in which the section has replaced files.
    package private(set) var claims: [String] = []
    /// Whether the section has restored no file outside the database servers.
    ///
    /// Such a section may have only restarted the servers, because a restart changes their files as a restore does.
    package let mayBeARestart: Bool
    /// Whether the section has replaced the files of replicas, and of no other server.
    package let isOfReplicas: Bool
    /// A text that names the first of ``servers`` that the survey could not read, and why; nil if it read them all.
    package var unreadServer: String? {
        for server in servers {
            if let reason = server.doubt { return "\(server.label), and \(reason)" }
        }
        return nil
    }

    /// Finds out what a section has restored and restarted, from the surveys before and after it.
    ///
    /// - Parameters:
    ///   - backups: The paths of the backup files on each machine.
    ///   - hasKeptWrites: Whether a server still has what was written after the backup.
    package init(
        from before: LabSurvey, to after: LabSurvey, backups: [String: Set<String>],
        hasKeptWrites: (LabSurvey.Item) -> Bool
    ) {
        let files = RestoredFiles(from: before, to: after, backups: backups)
        restarted =
            files.restarted(before.items(.unit), judgedBy: "start")
            + files.restarted(before.items(.container), judgedBy: "pid")

        let restartedServers = files.restarted(before.items(.server), judgedBy: "process")
        let serversWithReplacedData = restartedServers.filter { server in
            files.hasReplacedData(of: server, hasKeptWrites: hasKeptWrites)
        }
        let hasRestoredOrdinaryFiles = !files.restoredOutsideServers.isEmpty
        if hasRestoredOrdinaryFiles || !serversWithReplacedData.isEmpty {
            servers = serversWithReplacedData
        } else {
            // The surveys show no restored data. But the restore of a small database changes so few files that it can
            // look like a restart. So assume that each restarted server was restored.
            servers = restartedServers
        }
        mayBeARestart = !hasRestoredOrdinaryFiles
        isOfReplicas = !serversWithReplacedData.isEmpty && serversWithReplacedData.allSatisfy(\.isReplica)
        addPathsAndClaims(of: files, in: before, backups: backups)
    }

    private mutating func addPathsAndClaims(
        of files: RestoredFiles, in survey: LabSurvey, backups: [String: Set<String>]
    ) {
        let restoredServerLabels: Set<String?> = Set(servers.map(\.label))
        let serverFiles = files.all.filter { restoredServerLabels.contains($0.server) }
        let allRestoredFiles = files.restoredOutsideServers + serverFiles
        for root in survey.items where root.kind != .database {
            guard let machine = root.about["machine"] else { continue }
            guard allRestoredFiles.contains(where: { $0.isIn(root, of: survey) }) else { continue }
            if let claim = root.claim {
                claims.append(claim)
            } else {
                let serverPaths = Self.paths(of: serverFiles, in: root, survey)
                let otherPaths = Self.restoredPathsOutsideServers(
                    of: files, in: root, survey, backupPaths: backups[machine] ?? [])
                paths += Self.outermost(of: serverPaths + otherPaths)
            }
        }
    }

    private static func restoredPathsOutsideServers(
        of files: RestoredFiles, in root: LabSurvey.Item, _ survey: LabSurvey, backupPaths: Set<String>
    ) -> [Path] {
        let restoredPaths = paths(of: files.restoredOutsideServers, in: root, survey)
        let allPaths = paths(of: files.all, in: root, survey)
        return widen(restoredPaths, below: root.path, among: allPaths, backups: backupPaths)
    }

    private static func paths(of items: [LabSurvey.Item], in root: LabSurvey.Item, _ survey: LabSurvey)
        -> [Path]
    {
        let itemsInRoot = items.filter { $0.isIn(root, of: survey) }
        return itemsInRoot.map { item in Path(LabFile(item, in: root)) }
    }

    private static func outermost(of paths: [Path]) -> [Path] {
        paths.filter { path in
            !paths.contains { folder in path.name.hasPrefix("\(folder.name)/") }
        }
    }

    /// Shortens a list of restored files: `/srv/album/1.jpg` and `/srv/album/2.jpg` may become `/srv/album`.
    ///
    /// `drillctl init` writes a drill whose fault deletes the returned paths. If the fault deletes the whole folder,
    /// the drill also notices the files that the restore misses.
    private static func widen(
        _ restored: [Path], below folder: String, among all: [Path], backups: Set<String>
    ) -> [Path] {
        // A single restored file is too little to show that the section restores its whole folder.
        guard restored.count > 1 else { return restored }
        if countsAsRestored(folder, restoredCount: restored.count, among: all, backups: backups) {
            return [Path(machine: restored[0].machine, name: folder, isFolder: true)]
        }
        let prefix = withFinalSlash(folder)
        let pathsBySubfolder = Dictionary(grouping: restored) { path in
            path.name.dropFirst(prefix.count).prefix { character in character != "/" }
        }
        return pathsBySubfolder.sorted { $0.key < $1.key }.flatMap { subfolder, paths in
            widen(paths, below: prefix + subfolder, among: all, backups: backups)
        }
    }

    /// The fault that `drillctl init` writes must not delete backups, or a folder that many programs share.
    private static func countsAsRestored(
        _ folder: String, restoredCount: Int, among all: [Path], backups: Set<String>
    ) -> Bool {
        guard !SystemFolders.all.hasFilesOfOthers(folder) else { return false }
        let prefix = withFinalSlash(folder)
        let fileCount = all.count { $0.name.hasPrefix(prefix) }
        let containsBackups = backups.contains { $0.hasPrefix(prefix) }
        return 2 * restoredCount >= fileCount && !containsBackups
    }

    private static func withFinalSlash(_ folder: String) -> String { folder == "/" ? folder : "\(folder)/" }

}

private struct RestoredFiles {
    /// The data files and data folders before the section ran, without caches and backups.
    let all: [LabSurvey.Item]
    let restoredOutsideServers: [LabSurvey.Item]
    private let laterItems: [String: LabSurvey.Item]

    init(from before: LabSurvey, to after: LabSurvey, backups: [String: Set<String>]) {
        let laterItems = after.itemsByID
        self.laterItems = laterItems
        all = before.items.filter { item in
            item.isData && !backups[item.place, default: []].contains(item.path)
        }
        let filesOutsideServers = all.filter { $0.server == nil }
        restoredOutsideServers = filesOutsideServers.filter { old in
            guard let new = laterItems[old.id] else { return false }
            return LabSurvey.Item.looksRestored(before: old, after: new)
        }
    }

    /// `key` is the entry of ``LabSurvey/Item/about`` that changes at each start, such as `pid`.
    func restarted(_ services: [LabSurvey.Item], judgedBy key: String) -> [LabSurvey.Item] {
        services.filter { old in
            guard let new = laterItems[old.id] else { return false }
            return new.about[key] != old.about[key]
        }
    }

    func hasReplacedData(of server: LabSurvey.Item, hasKeptWrites: (LabSurvey.Item) -> Bool) -> Bool {
        for data in all where data.server == server.label {
            // A server was restored if it has lost the writes made after the backup, and most of its files have
            // changed.
            if !hasKeptWrites(server), data.isGoneOrMostlyChanged(in: laterItems[data.id]) { return true }
            // A restored file inside the server's data folder also shows a restore.
            let containsRestoredFile = restoredOutsideServers.contains { file in
                file.place == data.place && file.path.hasPrefix("\(data.path)/")
            }
            if containsRestoredFile { return true }
        }
        return false
    }
}

extension Restoration.Path {
    package init(_ file: LabFile) {
        self.init(machine: file.machine, name: file.path, isFolder: file.isFolder)
    }
}

extension LabSurvey.Item {
    fileprivate var isData: Bool { trace?.written != nil && looksLike == nil }

    fileprivate func isIn(_ root: Self, of survey: LabSurvey) -> Bool {
        guard kind == .database else { return (parentID ?? id) == root.id }
        // A SQLite database has no `parentID`, so find its folder by its path.
        let enclosingFolders = survey.items.filter { folder in
            folder.about["machine"] == about["machine"] && path.hasPrefix("\(folder.path)/")
        }
        let nearestFolder = enclosingFolders.max { $0.path.count < $1.path.count }
        return nearestFolder?.id == root.id
    }

    fileprivate static func looksRestored(before old: Self, after new: Self) -> Bool {
        guard let oldTrace = old.trace, let newTrace = new.trace else { return false }
        let isRewrittenAllTheTime = old.isRewrittenByProgram || old.kind == .database
        if isRewrittenAllTheTime {
            // A write to a database's file is normal, so only a new creation time shows a restore.
            let wasDeletedAndCreatedAgain = oldTrace.born != newTrace.born
            return wasDeletedAndCreatedAgain
        }
        // A restore writes the file again with its old content. A write by an app would change the content.
        let wasWritten = oldTrace.written != newTrace.written
        let hasSameContent = old.facts["content"] == new.facts["content"] && old.rows == new.rows
        return wasWritten && hasSameContent
    }

    fileprivate func isGoneOrMostlyChanged(in new: Self?) -> Bool {
        guard let oldTrace = trace, let newTrace = new?.trace else { return true }
        let fileCount = oldTrace.files?.count ?? 1
        return 2 * oldTrace.touched(by: newTrace).count > fileCount
    }
}
