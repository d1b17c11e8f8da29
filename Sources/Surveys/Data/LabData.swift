/// All data of a lab: each database, volume and data folder, with the services that it belongs to.
package struct LabData: Sendable {
    /// One database, volume or data folder of the lab.
    package struct Part: Sendable {
        /// The name of the part, such as `app: /srv/uploads` or `app: database shop`.
        package let label: String
        /// The files of the part; for a database in a server, these are all files of that server.
        package let files: [LabFile]
        package var server: LabSurvey.Item?
        /// The name of the database in ``server``.
        package var database: String?
        /// Whether this looks like the folder of an unused program.
        ///
        /// It is in `/opt`, `/var/lib` or `/var/spool`, root owns all its files, and no service was seen to use them.
        package var isUnused = false

        /// Whether this part is one of the given folders.
        ///
        /// A server without named databases, such as Redis, counts if all its files are inside these folders.
        package func isAmong(_ folders: [String]) -> Bool {
            if folders.contains(where: { label.hasSuffix(": \($0)") }) { return true }
            guard server != nil, database == nil else { return false }
            return files.allSatisfy { file in folders.contains(where: file.path.isAt) }
        }
    }

    package private(set) var parts: [Part] = []
    /// The labels of the databases that have no table.
    ///
    /// They are not in ``parts``, although they may have data in production.
    package private(set) var emptyDatabases: [String] = []
    /// The files of all parts, without duplicates.
    package let files: [LabFile]
    /// The folders and files that jobs write their backups to, by their machines.
    package let backups: [String: Set<String>]
    /// All files and folders of the survey, including those that are not data.
    private let everything: [LabFile]

    /// Finds the data in a survey.
    ///
    /// - Parameter newBackups: The files that backup jobs have created since the survey, by their machines.
    package init(in survey: LabSurvey, newBackups: [String: Set<String>] = [:]) {
        everything = LabFile.all(in: survey)
        backups = Self.backupPlaces(of: newBackups, among: everything)
        files = Self.dataFiles(among: everything, backups: backups)

        let servers = survey.items(.server)
        for server in servers {
            let serverFiles = files.filter { $0.server == server.label }
            parts += Self.parts(of: server, serverFiles, in: survey)
        }
        let serverLabels: Set<String?> = Set(servers.map(\.label))
        parts += Self.parts(withoutServer: files.filter { !serverLabels.contains($0.server) })
        parts.sort { $0.label < $1.label }

        let databases = survey.items(.database).filter { database in
            // Every PostgreSQL server has a database `postgres`, which exists only for logging in.
            database.about["database"] != nil && database.about["database"] != "postgres"
        }
        emptyDatabases = Set(databases.map(\.label)).subtracting(parts.map(\.label)).sorted()
    }

    /// Returns the files that are data, without backups.
    ///
    /// The data folder of a database server is returned as one entry, so the files inside it are left out.
    private static func dataFiles(among all: [LabFile], backups: [String: Set<String>]) -> [LabFile] {
        let serverFolders = all.filter { file in file.isFolder && file.server != nil }
        return all.filter { file in
            guard file.isData else { return false }
            let isBackup = backups[file.machine, default: []].contains(where: file.path.isAt)
            guard !isBackup else { return false }
            let isInServerFolder = serverFolders.contains { folder in
                folder.machine == file.machine && file.path.hasPrefix(folder.path + "/")
            }
            return !isInServerFolder
        }
    }

    /// Returns one part for each database with tables, or a single part if the server has no databases.
    private static func parts(of server: LabSurvey.Item, _ files: [LabFile], in survey: LabSurvey) -> [Part] {
        let databases = survey.items(.database).filter { $0.server == server.label }
        guard !databases.isEmpty else {
            return files.isEmpty ? [] : [Part(label: server.label, files: files, server: server)]
        }
        // The survey lists the large objects of every database as a table, even if the database is empty.
        let tables = survey.items(.table).filter { $0.name != "of large objects" }
        let databaseIDsWithTables = Set(tables.map(\.parentID))
        let usedDatabases = databases.filter { databaseIDsWithTables.contains($0.id) }
        return usedDatabases.map { database in
            Part(label: database.label, files: files, server: server, database: database.about["database"])
        }
    }

    /// Groups the files that belong to no database server into parts.
    ///
    /// Each SQLite database is one part. All other files are grouped by their ``LabFile/root``, which is a volume or a
    /// folder such as `/srv/album`.
    private static func parts(withoutServer files: [LabFile]) -> [Part] {
        var parts: [Part] = []
        for database in files where database.item.kind == .database {
            parts.append(Part(label: database.item.label, files: [database]))
        }
        let otherFiles = files.filter { $0.item.kind != .database }
        for filesOfRoot in Dictionary(grouping: otherFiles, by: \.root.id).values {
            parts.append(part(in: filesOfRoot[0].root, with: filesOfRoot))
        }
        return parts
    }

    private static func part(in root: LabSurvey.Item, with files: [LabFile]) -> Part {
        let name: String
        if let claim = root.claim {
            name = "claim \(claim)"
        } else {
            name = root.kind == .volume ? "volume \(root.name)" : root.name
        }
        let isUsedByNobody = files.allSatisfy { file in
            file.services.isEmpty && file.item.facts["owner"] == "root:root"
        }
        let isAmongPrograms =
            root.isExtra && ["/opt", "/var/lib", "/var/spool"].contains(where: root.path.isAt)
        return Part(
            label: "\(root.place): \(name)", files: files, isUnused: isUsedByNobody && isAmongPrograms)
    }

    /// Guesses the folders that contain the backups, from the files that backup jobs have created.
    ///
    /// From each new file, the search goes up one folder at a time. It stops below a folder that is a ``LabFile/root``,
    /// or that contains a database or a file that is open for writing. For example, `/srv/app/dumps/may/1.sql` gives
    /// `/srv/app/dumps` if `/srv/app` is a root. If the search cannot go up at all, it gives the file itself.
    private static func backupPlaces(
        of newFiles: [String: Set<String>], among all: [LabFile]
    ) -> [String: Set<String>] {
        var places: [String: Set<String>] = [:]
        for (machine, files) in Dictionary(grouping: all, by: \.machine) {
            let topFolders = Set(files.map(\.root.path))
            let filesInUse = files.filter { file in
                file.server != nil || file.item.kind == .database || file.item.trace?.isOpen == true
            }
            let newPaths = newFiles[machine, default: []].subtracting(files.flatMap(\.members))
            for path in newPaths {
                var place = path
                for folder in path.foldersAbove {
                    if topFolders.contains(folder) { break }
                    if filesInUse.contains(where: { $0.path.isAt(folder) }) { break }
                    place = folder
                }
                places[machine, default: []].insert(place)
            }
        }
        return places
    }

    /// Returns the fewest files and folders that contain all chosen files, and no other data, backup or setting.
    package func paths(around chosen: [LabFile]) -> [LabFile] {
        let chosenIDs = Set(chosen.map(\.item.id))
        let chosenByMachine = Dictionary(grouping: chosen, by: \.machine).sorted { $0.key < $1.key }
        var result: [LabFile] = []
        for (machine, files) in chosenByMachine {
            let folders = folders(on: machine, containingOnly: chosenIDs)
            var seenPaths: Set<String> = []
            for file in files {
                let highestFolder = file.path.foldersAbove.compactMap { folders[$0] }.last
                let entry = highestFolder ?? file
                if seenPaths.insert(entry.path).inserted { result.append(entry) }
            }
        }
        return result
    }

    /// Returns the folders of a machine in which only the chosen files have content, by their paths.
    ///
    /// A folder that contains a backup is left out.
    private func folders(on machine: String, containingOnly chosenIDs: Set<String>) -> [String: LabFile] {
        let files = everything.filter { $0.machine == machine }
        let otherFiles = files.filter { file in
            (file.hasContent || file.item.looksLike == .backup) && !chosenIDs.contains(file.item.id)
        }
        var pathsWithOtherContent: Set<String> = []
        for path in otherFiles.map(\.path) + backups[machine, default: []] {
            pathsWithOtherContent.insert(path)
            pathsWithOtherContent.formUnion(path.foldersAbove)
        }

        var folders: [String: LabFile] = [:]
        for folder in files where folder.isFolder && !pathsWithOtherContent.contains(folder.path) {
            // A root such as /etc/nginx may also contain files of Debian packages, which the survey does not list.
            let mayContainPackages = folder.item == folder.root && folder.root.isExtra
            if !mayContainPackages { folders[folder.path] = folder }
        }
        return folders
    }

    /// Returns the name under which a report lists a database, a volume or a data folder.
    ///
    /// That is normally the part's label. But a folder such as `/srv/app` may also contain another part, such as the
    /// files of a database server. If one path then covers just this part, such as `/srv/app/uploads`, that path is used.
    package func title(of part: Part) -> String {
        guard !neighbours(of: part).isEmpty else { return part.label }
        let ownPaths = paths(around: part.files)
        guard ownPaths.count == 1 else { return part.label }
        return "\(ownPaths[0].machine): \(ownPaths[0].path)"
    }

    /// Whether a part is an unused data folder next to the data folder of a database server.
    ///
    /// A package may create such a folder at its first start, before the server is set to use another one. The folder
    /// counts as unused if no process has a file in it open for writing.
    package func isLeftOver(_ part: Part) -> Bool {
        let isUnusedDataFolder = part.files.allSatisfy { file in
            let openFiles = file.item.trace?.openFiles ?? []
            return file.item.isWhole && file.isFolder && openFiles.isEmpty
        }
        return isUnusedDataFolder && neighbours(of: part).contains { $0.server != nil }
    }

    /// Returns the data files that are inside this part's folder, but belong to a database server or to another root.
    ///
    /// The result is empty if the part is a database, a server or a volume.
    private func neighbours(of part: Part) -> [LabFile] {
        guard part.server == nil, let firstFile = part.files.first else { return [] }
        guard firstFile.root.kind == .folder, firstFile.item.kind != .database else { return [] }
        return files.filter { file in
            guard file.machine == firstFile.machine, file.path.isAt(firstFile.root.path) else { return false }
            return file.server != nil || file.root.id != firstFile.root.id
        }
    }

    /// Whether a path is in the live data of a service, and so is not a backup.
    ///
    /// A service may write to its own data files while a backup job runs. Those files must not count as the backup.
    package func isNoCopy(_ path: String, on machine: String) -> Bool {
        let isBackup = backups[machine, default: []].contains(where: path.isAt)
        guard !isBackup else { return false }
        return files.contains { file in
            file.machine == machine && !file.services.isEmpty && path.isAt(file.path)
        }
    }
}

extension String {
    /// The folders that contain this path, the nearest first; for `/a/b/c`, these are `/a/b` and `/a`.
    fileprivate var foldersAbove: [String] {
        let slashes = indices.dropFirst().filter { self[$0] == "/" }
        return slashes.reversed().map { slash in String(self[..<slash]) }
    }
}
