import Boundary
import DrillManifest
import Evidence
import FaultsAndProbes
import Foundation
import Machines
import StrictYAML
import Synchronization

/// One file or folder under a case's `realBackups`.
package struct RealBackupEntry: Sendable {
    /// Its name in `/backups`.
    let name: String
    let pattern: String
    private let maxAge: Duration

    init(_ entry: YAMLMapping.Entry) throws {
        name = try entry.keyNode.string(
            matching: /[A-Za-z0-9][A-Za-z0-9._-]*/, "a file's name, such as shop.dump")
        let keys = try entry.value.mapping(keys: ["newest", "maxAge"])
        pattern = try keys.require("newest").string()
        guard pattern.staysBelowItsFolder else {
            throw try keys.require("newest").error(
                "expected a pattern below the folder of backups, such as postgres/shop-*.dump, found `\(pattern)`"
            )
        }
        maxAge = try keys.require("maxAge").duration()
    }

    /// Finds the file, and takes its digest.
    ///
    /// - Throws: ``UnusableBackup`` if it is missing or stale, `DrillError` if its age is not known.
    func find(in folder: BackupFolder, now: Date = Date()) async throws -> Verdict.Backup {
        guard let file = folder.newest(matching: pattern) else {
            throw UnusableBackup(
                "the backup is missing: no file in \(folder.path) matches \(pattern), and neither does a folder of regular files; symbolic links are ignored"
            )
        }
        let age = now.timeIntervalSince(file.modified)
        guard age <= maxAge.seconds else {
            throw UnusableBackup(
                "the backup is stale: the newest, \(file.name), is \(age.asTime) old, and `maxAge` is \(maxAge.asTime)"
            )
        }
        // Refuse a file dated in the future: it would count as the newest and as fresh for as long as it is there.
        guard age > -300 else {
            throw DrillError(
                "the age of the backup \(file.name) is not known, since its time is \((-age).asTime) in the future"
            )
        }
        let digest = try await Disk.onOwnThread {
            // For a folder, hash only its listing: a repository may have terabytes, of which a restore reads little.
            try file.listing.map { SourceDigest.of(content: Data($0.utf8)) }
                ?? FileDigest.sha256(of: "\(folder.path)/\(file.name)")
        }
        return Verdict.Backup(
            name: name, file: file.name, ageSeconds: max(0, age.rounded()), bytes: file.bytes, sha256: digest)
    }
}

/// The real backups that the section of one case sees; they are mounted read-only, and never copied.
final class BackupMounts: Sendable {
    private let found = Mutex<[Mount]>([])

    var mounts: [Mount] { found.withLock(\.self) }

    /// Finds the backup files, which are mounted on the operator's side from now on.
    func open(_ entries: [RealBackupEntry], ofProfileIn profile: String) async throws -> RealBackups {
        let folder = try await BackupFolder(forRepositoryOf: profile)
        var files: [Verdict.Backup] = []
        for entry in entries { files.append(try await entry.find(in: folder)) }
        let mounts = files.map { Mount(source: "\(folder.path)/\($0.file)", target: "/backups/\($0.name)") }
        found.withLock { $0 = mounts }
        return RealBackups(files: files, keepsOutput: folder.keepsOutput)
    }
}
