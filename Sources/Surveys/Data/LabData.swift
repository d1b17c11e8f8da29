/// All data of a lab: each database, volume and data folder, with the services that it belongs to.
package struct LabData: Sendable {
    /// One row in the table of all data.
    package struct Part: Sendable {
        /// Such as `app: /srv/uploads` or `app: database shop`.
        package let label: String
        /// For a database in a server, these are all files of that server.
        package let files: [LabFile]
        package var server: LabSurvey.Item?
        /// Its name in that server.
        package var database: String?
        /// Whether it is only a folder among those of installed programs, which no service was seen to use.
        package var isUnused = false

        /// Whether it is one of some top folders, or a server without databases that has its files there.
        package func isAmong(_ folders: [String]) -> Bool {
            folders.contains { label.hasSuffix(": \($0)") }
                || server != nil && database == nil
                    && files.allSatisfy { folders.contains(where: $0.path.isAt) }
        }
    }

    package private(set) var parts: [Part] = []
    /// The labels of the databases that have no table, and so are no parts; in production they may have data.
    package private(set) var emptyDatabases: [String] = []
    /// Each file of the parts, once.
    package let files: [LabFile]
    /// The folders and files that jobs write their backups to, by their machines.
    package let backups: [String: Set<String>]
    private let everything: [LabFile]

    /// - Parameter newBackups: The files that backup jobs have made since the survey, by their machines.
    package init(in survey: LabSurvey, newBackups: [String: Set<String>] = [:]) {
        let all = LabFile.all(in: survey)
        let backups = Self.places(of: newBackups, among: all)
        let wholes = all.filter { $0.isFolder && $0.server != nil }
        files = all.filter { file in
            file.isData && backups[file.machine]?.contains(where: file.path.isAt) != true
                && !wholes.contains { $0.machine == file.machine && file.path.hasPrefix($0.path + "/") }
        }
        everything = all
        self.backups = backups
        let servers = survey.items(.server)
        for server in servers {
            parts += Self.parts(of: server, files.filter { $0.server == server.label }, in: survey)
        }
        let plain = files.filter { file in !servers.contains { $0.label == file.server } }
        parts += plain.filter { $0.item.kind == .database }.map { Part(label: $0.item.label, files: [$0]) }
        for own in Dictionary(grouping: plain.filter { $0.item.kind != .database }, by: \.root.id).values {
            let root = own[0].root
            let name =
                root.claim.map { "claim \($0)" } ?? (root.kind == .volume ? "volume \(root.name)" : root.name)
            let isUnused = own.allSatisfy { $0.services.isEmpty && $0.item.facts["owner"] == "root:root" }
            let isOfPrograms =
                root.isExtra && ["/opt", "/var/lib", "/var/spool"].contains(where: root.path.isAt)
            parts.append(
                Part(label: "\(root.place): \(name)", files: own, isUnused: isUnused && isOfPrograms))
        }
        parts.sort { $0.label < $1.label }
        // Every PostgreSQL server has a database `postgres`, to log in to.
        let served = survey.items(.database).filter { ![nil, "postgres"].contains($0.about["database"]) }
        emptyDatabases = Set(served.map(\.label)).subtracting(parts.map(\.label)).sorted()
    }

    private static func parts(of server: LabSurvey.Item, _ files: [LabFile], in survey: LabSurvey) -> [Part] {
        let databases = survey.items(.database).filter { $0.server == server.label }
        guard !databases.isEmpty else {
            return files.isEmpty ? [] : [Part(label: server.label, files: files, server: server)]
        }
        // The survey has a table for the large objects of every database.
        let used = Set(survey.items(.table).filter { $0.name != "of large objects" }.map(\.parentID))
        return databases.filter { used.contains($0.id) }.map {
            Part(label: $0.label, files: files, server: server, database: $0.about["database"])
        }
    }

    /// For each new file, the highest folder around it that is below a top folder and has nothing of a server.
    private static func places(of new: [String: Set<String>], among all: [LabFile]) -> [String: Set<String>] {
        var found: [String: Set<String>] = [:]
        for (machine, own) in Dictionary(grouping: all, by: \.machine) {
            let roots = Set(own.map(\.root.path))
            let inUse = own.filter {
                $0.server != nil || $0.item.kind == .database || $0.item.trace?.isOpen == true
            }
            for path in new[machine, default: []].subtracting(own.flatMap(\.members)) {
                let above = path.foldersAbove.prefix { folder in
                    !roots.contains(folder) && !inUse.contains { $0.path.isAt(folder) }
                }
                found[machine, default: []].insert(above.last ?? path)
            }
        }
        return found
    }

    /// The fewest files and folders that have all of some files, and no other data, backup or setting.
    package func paths(around chosen: [LabFile]) -> [LabFile] {
        let ids = Set(chosen.map(\.item.id))
        return Dictionary(grouping: chosen, by: \.machine).sorted { $0.key < $1.key }.flatMap {
            machine, own in
            let here = everything.filter { $0.machine == machine }
            let others = here.filter {
                ($0.hasContent || $0.item.looksLike == .backup) && !ids.contains($0.item.id)
            }
            let kept = Set(
                (others.map(\.path) + backups[machine, default: []]).flatMap { [$0] + $0.foldersAbove })
            // The survey does not have the files of packages, which may be in a top folder.
            let folders = here.filter {
                $0.isFolder && !kept.contains($0.path) && !($0.item == $0.root && $0.root.isExtra)
            }
            let byPath = Dictionary(folders.map { ($0.path, $0) }) { $1 }
            var seen: Set<String> = []
            return own.map { $0.path.foldersAbove.compactMap { byPath[$0] }.last ?? $0 }
                .filter { seen.insert($0.path).inserted }
        }
    }

    /// How the table names a part: by its own folder, if its top folder also has other parts.
    package func title(of part: Part) -> String {
        guard !neighbours(of: part).isEmpty else { return part.label }
        let own = paths(around: part.files)
        return own.count == 1 ? "\(own[0].machine): \(own[0].path)" : part.label
    }

    /// Whether it is only a second store beside that of a server, and nothing has it open, as after a package's first start.
    package func isLeftOver(_ part: Part) -> Bool {
        part.files.allSatisfy { $0.item.isWhole && $0.isFolder && $0.item.trace?.openFiles?.isEmpty != false }
            && neighbours(of: part).contains { $0.server != nil }
    }

    /// The files of servers and of other top folders that are inside a part's top folder.
    private func neighbours(of part: Part) -> [LabFile] {
        guard part.server == nil, let own = part.files.first, own.root.kind == .folder,
            own.item.kind != .database
        else { return [] }
        return files.filter {
            $0.machine == own.machine && $0.path.isAt(own.root.path)
                && ($0.server != nil || $0.root.id != own.root.id)
        }
    }

    /// Whether a file is the data of a service, which a job may have it write, and so is no copy.
    package func isNoCopy(_ path: String, on machine: String) -> Bool {
        backups[machine]?.contains(where: path.isAt) != true
            && files.contains { $0.machine == machine && !$0.services.isEmpty && path.isAt($0.path) }
    }
}

extension String {
    /// The folders around this path, the nearest first.
    fileprivate var foldersAbove: [String] {
        indices.dropFirst().filter { self[$0] == "/" }.reversed().map { String(self[..<$0]) }
    }
}
