import DrillManifest
import Foundation

/// The operator's folder with real backups.
///
/// It is named in git's own configuration, which no commit can change; a commit could add a file that git only ignores.
struct BackupFolder: Sendable {
    /// A regular file in it, or a folder such as a repository of restic or Borg.
    struct File: Equatable {
        /// Its path below the folder.
        let name: String
        let modified: Date
        let bytes: Int
        /// For a folder, the path and the size of each file in it, one to a line.
        var listing: String?
    }

    static let setting = "drills.backups"

    /// Its path, without links.
    let path: String
    /// Whether the operator wants to see what commands print, although that may quote a backup.
    var keepsOutput = false

    /// The newest regular file that matches a pattern, or else the newest folder; a link never counts.
    func newest(matching pattern: String) -> File? {
        let files = FileManager.default
        var found = [(name: "", attributes: [FileAttributeKey.type: FileAttributeType.typeDirectory as Any])]
        for part in pattern.split(separator: "/").map(String.init) {
            found = found.filter { $0.attributes[.type] as? FileAttributeType == .typeDirectory }.flatMap {
                folder in
                ((try? files.contentsOfDirectory(atPath: path + folder.name)) ?? [])
                    .filter { fnmatch(part, $0, FNM_PERIOD) == 0 }
                    .map { "\(folder.name)/\($0)" }
                    .map { ($0, (try? files.attributesOfItem(atPath: path + $0)) ?? [:]) }
            }
        }
        let regular = found.compactMap { Self.file(String($0.name.dropFirst()), $0.attributes) }
        let folders = found.filter { $0.attributes[.type] as? FileAttributeType == .typeDirectory }
        return (regular.isEmpty ? folders.compactMap { folder(String($0.name.dropFirst())) } : regular)
            .max { ($0.modified, $0.name) < ($1.modified, $1.name) }
    }

    private static func file(_ name: String, _ attributes: [FileAttributeKey: Any]) -> File? {
        guard attributes[.type] as? FileAttributeType == .typeRegular,
            let modified = attributes[.modificationDate] as? Date, let bytes = attributes[.size] as? NSNumber
        else { return nil }
        return File(name: name, modified: modified, bytes: bytes.intValue)
    }

    /// A folder as one backup, dated by its newest file; nil if it has no file.
    ///
    /// Also nil if it has a socket or a pipe: even mounted read-only, that would be a way out of the sandbox.
    private func folder(_ name: String) -> File? {
        var inside: [File] = []
        for below in ((try? FileManager.default.subpathsOfDirectory(atPath: "\(path)/\(name)")) ?? [])
            .sorted()
        {
            let attributes =
                (try? FileManager.default.attributesOfItem(atPath: "\(path)/\(name)/\(below)")) ?? [:]
            if let file = Self.file(below, attributes) {
                inside.append(file)
            } else if ![.typeDirectory, .typeSymbolicLink].contains(attributes[.type] as? FileAttributeType) {
                return nil
            }
        }
        return inside.map(\.modified).max().map {
            File(
                name: name, modified: $0, bytes: inside.reduce(0) { $0 + $1.bytes },
                listing: inside.map { "\($0.name) \($0.bytes)\n" }.joined())
        }
    }
}

extension BackupFolder {
    /// Reads the setting of the repository that a folder is in.
    ///
    /// - Throws: `DrillError` if there is none, or if it is no folder apart from the repository.
    init(forRepositoryOf folder: String) async throws {
        func git(_ arguments: String...) async -> String? {
            // Otherwise git would read the `config` of a tracked folder that looks like a bare repository.
            await Git(in: folder).offPool { $0.answer(["-c", "safe.bareRepository=explicit"] + arguments) }
        }
        let next = "git config \(Self.setting) /the/folder/with/your/backups"
        guard let repository = await git("rev-parse", "--show-toplevel"),
            let named = await git("config", "--type=path", "--get", Self.setting)
        else {
            throw DrillError("this case reads real backups, but no backup folder is configured", next: next)
        }
        let path = URL(filePath: named).resolvingSymlinksInPath().path
        let own = path.split(separator: "/")
        let other = repository.split(separator: "/")
        guard named.hasPrefix("/"), !own.starts(with: other), !other.starts(with: own) else {
            throw DrillError(
                "\(Self.setting) must be the absolute path of a folder that is neither in the repository nor above it",
                lastSeen: named, next: next)
        }
        self.init(
            path: path,
            keepsOutput: await git("config", "--type=bool", "--get", RealBackups.outputSetting) == "true")
    }
}
