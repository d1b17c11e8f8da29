/// The data that a section has restored when it ran just after a backup.
package struct Restoration: Sendable {
    /// A file, or a folder with all its contents.
    package struct Path: Sendable, Hashable {
        package let machine: String
        package let name: String
        package let isFolder: Bool
    }

    /// The units and containers that the section has restarted.
    package let restarted: [LabSurvey.Item]
    /// The servers whose files the section has replaced; ``paths`` includes all their data.
    package let servers: [LabSurvey.Item]
    package private(set) var paths: [Path] = []
    /// The claims in which the section has replaced files.
    package private(set) var claims: [String] = []
    /// Whether a mere restart of a server could also have caused all these changes.
    package let mayBeARestart: Bool
    /// Whether the section has replaced the files of replicas, and of no other server.
    package let isOfReplicas: Bool
    /// The label of the first of ``servers`` that could not be read, with the reason; nil if all were read.
    package var unreadServer: String? {
        for server in servers {
            if let reason = server.doubt { return "\(server.label), and \(reason)" }
        }
        return nil
    }

    /// Compares the surveys before and after the section.
    ///
    /// - Parameters:
    ///   - backups: The files that the jobs have written, by their machines.
    ///   - hasKeptWrites: Whether a server still has what was written after the backup.
    package init(
        from before: LabSurvey, to after: LabSurvey, backups: [String: Set<String>],
        hasKeptWrites: (LabSurvey.Item) -> Bool
    ) {
        let files = RestoredFiles(from: before, to: after, backups: backups)
        let restartedServers = files.restarted(before.items(.server), judgedBy: "process")
        let replacedServers = restartedServers.filter { server in
            files.hasReplacedData(of: server, hasKeptWrites: hasKeptWrites)
        }
        restarted =
            files.restarted(before.items(.unit), judgedBy: "start")
            + files.restarted(before.items(.container), judgedBy: "pid")
        // A restore may replace only the few files that differ. So if nothing else was found, each restart counts.
        servers = files.putBack.isEmpty && replacedServers.isEmpty ? restartedServers : replacedServers
        mayBeARestart = files.putBack.isEmpty
        isOfReplicas = !replacedServers.isEmpty && replacedServers.allSatisfy(\.isReplica)
        addPathsAndClaims(of: files, in: before, backups: backups)
    }

    /// Fills ``paths`` and ``claims`` from each volume and top folder that contains restored data.
    private mutating func addPathsAndClaims(
        of files: RestoredFiles, in survey: LabSurvey, backups: [String: Set<String>]
    ) {
        let serverLabels: Set<String?> = Set(servers.map(\.label))
        let serverFiles = files.all.filter { serverLabels.contains($0.server) }
        let restored = files.putBack + serverFiles
        for root in survey.items where root.kind != .database {
            guard let machine = root.about["machine"] else { continue }
            guard restored.contains(where: { $0.isIn(root, of: survey) }) else { continue }
            if let claim = root.claim {
                claims.append(claim)
                continue
            }
            let plainPaths = Self.widen(
                Self.paths(of: files.putBack, in: root, survey), below: root.path,
                among: Self.paths(of: files.all, in: root, survey), sparing: backups[machine] ?? [])
            paths += Self.outermost(of: Self.paths(of: serverFiles, in: root, survey) + plainPaths)
        }
    }

    /// Returns the paths of those items that are in one volume or top folder.
    private static func paths(of items: [LabSurvey.Item], in root: LabSurvey.Item, _ survey: LabSurvey)
        -> [Path]
    {
        let itemsInRoot = items.filter { $0.isIn(root, of: survey) }
        return itemsInRoot.map { item in Path(LabFile(item, in: root)) }
    }

    /// Returns the paths that are not inside another of these paths.
    private static func outermost(of paths: [Path]) -> [Path] {
        paths.filter { path in
            !paths.contains { folder in path.name.hasPrefix("\(folder.name)/") }
        }
    }

    /// Replaces restored files by their whole folder if at least half of that folder was restored.
    ///
    /// A drill then destroys the whole folder, and so notices the files that the restore leaves out. A folder that
    /// contains backups, or that many programs share, is never taken as a whole.
    private static func widen(
        _ restored: [Path], below folder: String, among all: [Path], sparing backups: Set<String>
    ) -> [Path] {
        guard restored.count > 1 else { return restored }
        let prefix = folder == "/" ? folder : "\(folder)/"
        if !isShared(folder) {
            let fileCount = all.count { $0.name.hasPrefix(prefix) }
            let containsBackups = backups.contains { $0.hasPrefix(prefix) }
            if 2 * restored.count >= fileCount, !containsBackups {
                return [Path(machine: restored[0].machine, name: folder, isFolder: true)]
            }
        }
        let pathsBySubfolder = Dictionary(grouping: restored) { path in
            path.name.dropFirst(prefix.count).prefix { character in character != "/" }
        }
        var widened: [Path] = []
        for (subfolder, paths) in pathsBySubfolder.sorted(by: { $0.key < $1.key }) {
            widened += widen(paths, below: prefix + subfolder, among: all, sparing: backups)
        }
        return widened
    }

    /// Whether a folder also contains files of packages and other programs, as `/etc/nginx`, `/srv` and `/var/lib` do.
    private static func isShared(_ folder: String) -> Bool {
        let systemFolders = /\/|\/(etc|usr)(\/.*)?|\/(root|srv|opt|var(\/[^\/]+)?|home(\/[^\/]+)?)/
        return folder.wholeMatch(of: systemFolders) != nil
    }
}

/// Finds the files that a section has restored, from the surveys before and after the section.
private struct RestoredFiles {
    /// All files and server folders of the first survey, except for caches and backups.
    let all: [LabSurvey.Item]
    /// The files that belong to no server, and that the section has restored.
    let putBack: [LabSurvey.Item]
    private let laterItems: [String: LabSurvey.Item]

    init(from before: LabSurvey, to after: LabSurvey, backups: [String: Set<String>]) {
        let laterItems = after.itemsByID
        self.laterItems = laterItems
        all = before.items.filter { item in
            item.isData && !backups[item.place, default: []].contains(item.path)
        }
        putBack = all.filter { old in
            guard old.server == nil, let new = laterItems[old.id] else { return false }
            return old.isPutBack(as: new)
        }
    }

    /// Returns the services that were restarted.
    ///
    /// - Parameter key: The entry of ``LabSurvey/Item/about`` that changes at each start, such as `pid`.
    func restarted(_ services: [LabSurvey.Item], judgedBy key: String) -> [LabSurvey.Item] {
        services.filter { old in
            guard let new = laterItems[old.id] else { return false }
            return new.about[key] != old.about[key]
        }
    }

    /// Whether most files of a server are new and its latest writes are gone, or a file in its folder was restored.
    func hasReplacedData(of server: LabSurvey.Item, hasKeptWrites: (LabSurvey.Item) -> Bool) -> Bool {
        for data in all where data.server == server.label {
            if !hasKeptWrites(server), data.isMostlyNew(in: laterItems[data.id]) { return true }
            let containsRestoredFile = putBack.contains { file in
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

    /// Whether this item is in a volume or a top folder.
    ///
    /// A SQLite database has no parent item, so it belongs to the nearest folder that contains its file.
    fileprivate func isIn(_ root: Self, of survey: LabSurvey) -> Bool {
        guard kind == .database else { return (parentID ?? id) == root.id }
        let enclosingFolders = survey.items.filter { folder in
            folder.about["machine"] == about["machine"] && path.hasPrefix("\(folder.path)/")
        }
        let nearestFolder = enclosingFolders.max { $0.path.count < $1.path.count }
        return nearestFolder?.id == root.id
    }

    /// Whether a restore has written this item, and not the item's own program.
    ///
    /// A program writes new content, but the restore of a fresh backup writes the same content again. A database or a
    /// folder that a program rewrites counts as restored if it was deleted and created again.
    fileprivate func isPutBack(as new: Self) -> Bool {
        guard let oldTrace = trace, let newTrace = new.trace else { return false }
        if isWhole || kind == .database { return oldTrace.born != newTrace.born }
        let hasSameContent = facts["content"] == new.facts["content"] && rows == new.rows
        return oldTrace.written != newTrace.written && hasSameContent
    }

    /// Whether more than half of this item's files have changed, or the item is gone.
    fileprivate func isMostlyNew(in new: Self?) -> Bool {
        guard let oldTrace = trace, let newTrace = new?.trace else { return true }
        let fileCount = oldTrace.files?.count ?? 1
        return 2 * oldTrace.touched(by: newTrace).count > fileCount
    }
}
