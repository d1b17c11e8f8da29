/// All data of a lab: each database, volume and data folder, with the services that it belongs to.
package struct LabData: Sendable {
    package struct Part: Sendable {
        /// The name of this database, volume or folder, such as `app: /srv/uploads` or `app: database shop`.
        package let label: String
        /// The files that hold the data.
        ///
        /// For a database in a server such as PostgreSQL, these are all files of that server.
        package let files: [LabFile]
        package var server: LabSurvey.Item?
        package var database: String?
        /// Whether this looks like the folder of an unused program.
        ///
        /// It is in `/opt`, `/var/lib` or `/var/spool`, root owns all its files, and no service was seen to use them.
        package var isUnused = false

        /// Whether this is one of `folders`, or a server such as Redis that has all its files in `folders`.
        ///
        /// For a named database, such as `shop` in PostgreSQL, the result is always false.
        package func isAmong(_ folders: [String]) -> Bool {
            // The label of a folder is `MACHINE: PATH`.
            let isOneOfFolders = folders.contains { folder in label.hasSuffix(": \(folder)") }
            if isOneOfFolders { return true }
            let isServerWithoutDatabases = server != nil && database == nil
            guard isServerWithoutDatabases else { return false }
            return files.allSatisfy { file in folders.contains(where: file.path.isAt) }
        }
    }

    package private(set) var parts: [Part] = []
    /// The labels of the databases that have no table.
    ///
    /// They are not in ``parts``, although they may have data in production.
    package private(set) var emptyDatabases: [String] = []
    package let files: [LabFile]
    /// The folders and files that jobs write their backups to, by their machines.
    package let backups: [String: Set<String>]
    private let allSurveyedFiles: [LabFile]

    /// Finds the data in a survey.
    ///
    /// - Parameter newBackups: The files that backup jobs have created since the survey, by their machines.
    package init(in survey: LabSurvey, newBackups: [String: Set<String>] = [:]) {
        allSurveyedFiles = LabFile.all(in: survey)
        backups = Self.backupPlaces(of: newBackups, among: allSurveyedFiles)
        files = Self.dataFiles(among: allSurveyedFiles, backups: backups)
        parts = Self.allParts(of: files, in: survey)
        emptyDatabases = Self.labelsOfDatabases(in: survey).subtracting(parts.map(\.label)).sorted()
    }

    private static func allParts(of files: [LabFile], in survey: LabSurvey) -> [Part] {
        let servers = survey.items(.server)
        let partsOfServers = servers.flatMap { server in
            parts(of: server, files.filter { $0.server == server.label }, in: survey)
        }
        let serverLabels: Set<String?> = Set(servers.map(\.label))
        let otherParts = parts(withoutServer: files.filter { !serverLabels.contains($0.server) })
        return (partsOfServers + otherParts).sorted { $0.label < $1.label }
    }

    /// The database `postgres` is left out, because it exists only for logging in.
    private static func labelsOfDatabases(in survey: LabSurvey) -> Set<String> {
        let databases = survey.items(.database).filter { database in
            guard let name = database.about["database"] else { return false }
            return name != "postgres"
        }
        return Set(databases.map(\.label))
    }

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

    private static func parts(of server: LabSurvey.Item, _ files: [LabFile], in survey: LabSurvey) -> [Part] {
        let databases = survey.items(.database).filter { $0.server == server.label }
        guard !databases.isEmpty else {
            return files.isEmpty ? [] : [Part(label: server.label, files: files, server: server)]
        }
        // Every PostgreSQL database has an entry for its large objects, even an empty one. It is not a real table.
        let tables = survey.items(.table).filter { $0.name != "of large objects" }
        let databaseIDsWithTables = Set(tables.map(\.parentID))
        let usedDatabases = databases.filter { databaseIDsWithTables.contains($0.id) }
        return usedDatabases.map { database in
            Part(label: database.label, files: files, server: server, database: database.about["database"])
        }
    }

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
        return Part(
            label: "\(root.place): \(name)", files: files, isUnused: isOfUnusedProgram(root, files: files))
    }

    private static func isOfUnusedProgram(_ folder: LabSurvey.Item, files: [LabFile]) -> Bool {
        let isKnownToHaveData = !folder.isOutsideDataFolders

        guard SystemFolders.all.mayBeOfUnusedProgram(folder.path), !isKnownToHaveData else { return false }
        return files.allSatisfy { file in file.services.isEmpty && file.item.facts["owner"] == "root:root" }
    }

    private static func backupPlaces(
        of newFiles: [String: Set<String>], among oldFiles: [LabFile]
    ) -> [String: Set<String>] {
        var places: [String: Set<String>] = [:]
        for (machine, files) in Dictionary(grouping: oldFiles, by: \.machine) {
            let topFolders = Set(files.map(\.root.path))
            let filesInUse = files.filter(\.isDatabaseOrOpen)
            let oldPaths = files.flatMap(\.members)
            for path in newFiles[machine, default: []].subtracting(oldPaths) {
                let place = backupPlace(around: path, topFolders: topFolders, filesInUse: filesInUse)
                places[machine, default: []].insert(place)
            }
        }
        return places
    }

    /// Guesses the backup folder of a new backup file, such as `/srv/app/dumps` for `/srv/app/dumps/may/1.sql`.
    ///
    /// It returns the highest folder above the file that seems to hold only backups, or else `path` itself.
    private static func backupPlace(around path: String, topFolders: Set<String>, filesInUse: [LabFile])
        -> String
    {
        var place = path
        for folder in path.foldersAbove {
            if topFolders.contains(folder) { break }
            if filesInUse.contains(where: { $0.path.isAt(folder) }) { break }
            place = folder
        }
        return place
    }

    /// Shortens a list of files: `/srv/album/1.jpg` and `/srv/album/2.jpg` may become `/srv/album`.
    ///
    /// A folder replaces its files only if it contains no other data, backups or settings.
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

    private func folders(on machine: String, containingOnly chosenIDs: Set<String>) -> [String: LabFile] {
        let files = allSurveyedFiles.filter { $0.machine == machine }
        let pathsWithOtherContent = pathsLeadingToContent(besides: chosenIDs, among: files, on: machine)
        var foldersByPath: [String: LabFile] = [:]
        for folder in files where folder.isFolder {
            let mayHaveOtherContent =
                pathsWithOtherContent.contains(folder.path) || folder.mayHaveUnlistedFiles
            if !mayHaveOtherContent { foldersByPath[folder.path] = folder }
        }
        return foldersByPath
    }

    private func pathsLeadingToContent(
        besides chosenIDs: Set<String>, among files: [LabFile], on machine: String
    ) -> Set<String> {
        let otherFiles = files.filter { file in
            (file.hasContent || file.item.looksLike == .backup) && !chosenIDs.contains(file.item.id)
        }
        let paths = otherFiles.map(\.path) + backups[machine, default: []]
        return Set(paths).union(paths.flatMap(\.foldersAbove))
    }

    /// Returns the name that a report shows for a database, a volume or a data folder.
    ///
    /// Normally this is its label, such as `app: /srv/app`. If that folder also contains a database, the label would
    /// seem to include the database. So a more exact path is used if there is one, such as `app: /srv/app/uploads`.
    package func title(of part: Part) -> String {
        let sharesFolderWithOtherData = !neighbours(of: part).isEmpty
        guard sharesFolderWithOtherData else { return part.label }
        let exactPaths = paths(around: part.files)
        guard exactPaths.count == 1 else { return part.label }
        return "\(exactPaths[0].machine): \(exactPaths[0].path)"
    }

    /// Whether `part` is an unused data folder of a database server, next to the folder that the server uses.
    ///
    /// For example, installing PostgreSQL creates a default data folder. It stays behind if a playbook then points the
    /// server to another folder.
    package func isLeftOver(_ part: Part) -> Bool {
        let hasOnlyIdleDataFolders = part.files.allSatisfy { file in
            let isDataFolderOfProgram = file.isFolder && file.item.isRewrittenByProgram
            let filesOpenForWriting = file.item.trace?.openFiles ?? []
            return isDataFolderOfProgram && filesOpenForWriting.isEmpty
        }
        guard hasOnlyIdleDataFolders else { return false }
        return neighbours(of: part).contains { $0.server != nil }
    }

    /// Returns the files in the folder of `part` that belong to other data, such as a database server's files.
    private func neighbours(of part: Part) -> [LabFile] {
        guard let firstFile = part.files.first else { return [] }
        let folder = firstFile.root
        let isDatabase = part.server != nil || firstFile.item.kind == .database
        guard folder.kind == .folder, !isDatabase else { return [] }
        let filesInFolder = files.filter { $0.machine == firstFile.machine && $0.path.isAt(folder.path) }
        return filesInFolder.filter { $0.server != nil || $0.root.id != folder.id }
    }

    /// Whether a path belongs to the live data of a service.
    ///
    /// A service may write to its own files while a backup job runs. Those files are not the job's output.
    package func isLiveData(_ path: String, on machine: String) -> Bool {
        let isInBackupFolder = backups[machine, default: []].contains(where: path.isAt)
        let isInDataOfService = files.contains { file in
            file.machine == machine && !file.services.isEmpty && path.isAt(file.path)
        }
        // A service may keep backups inside its data folder. Those are not live data.
        return isInDataOfService && !isInBackupFolder
    }
}

extension LabFile {
    /// Whether this folder may contain files that the survey does not list.
    ///
    /// Outside the data folders, the survey skips the files that Debian packages have installed. This code assumes
    /// that they are in the top folder of a program, such as `/etc/nginx`.
    fileprivate var mayHaveUnlistedFiles: Bool {
        let isTopFolder = item == root
        return isTopFolder && root.isOutsideDataFolders
    }

    fileprivate var isDatabaseOrOpen: Bool {
        server != nil || item.kind == .database || item.trace?.isOpen == true
    }
}

extension String {
    /// The folders that contain this path, the nearest first; for `/a/b/c`, these are `/a/b` and `/a`.
    fileprivate var foldersAbove: [String] {
        let slashes = indices.dropFirst().filter { self[$0] == "/" }
        return slashes.reversed().map { slash in String(self[..<slash]) }
    }
}
