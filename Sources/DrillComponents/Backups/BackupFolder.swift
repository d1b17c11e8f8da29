import DrillEngine
import DrillManifest
import Foundation

/// The operator's folder with real backups.
///
/// It is named in git's own configuration, which no commit can change. A file that git only ignores could be added by one.
struct BackupFolder: Sendable {
    /// A regular file in it.
    struct File: Equatable {
        /// Its path below the folder.
        let name: String
        let modified: Date
        let bytes: Int
    }

    static let setting = "drills.backups"

    /// Its path, without links.
    let path: String
    /// Whether the operator wants what commands print in the evidence, although that may quote a backup.
    var keepsOutput = false

    /// The newest regular file that matches a pattern; neither a file nor a folder that is a link counts.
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
        return found.compactMap { name, attributes -> File? in
            guard attributes[.type] as? FileAttributeType == .typeRegular,
                let modified = attributes[.modificationDate] as? Date,
                let bytes = attributes[.size] as? NSNumber
            else { return nil }
            return File(name: String(name.dropFirst()), modified: modified, bytes: bytes.intValue)
        }.max { ($0.modified, $0.name) < ($1.modified, $1.name) }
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
        else { throw DrillError("this case reads real backups, and no folder is named for them", next: next) }
        let path = URL(filePath: named).resolvingSymlinksInPath().path
        let (own, other) = (path.split(separator: "/"), repository.split(separator: "/"))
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
