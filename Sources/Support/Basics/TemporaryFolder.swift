package import Foundation
import Synchronization

/// A private folder in the host's temporary folder, which a later command removes if this one is killed.
///
/// Its process keeps it locked (`flock`), and the kernel releases that lock however the process ends. So a folder that can be
/// locked belongs to no running command.
package final class TemporaryFolder: Sendable {
    /// What killed commands had left.
    package struct Leftovers: Sendable {
        package var removed: [String] = []
        /// The folders that could not be removed, each with the reason.
        package var left: [String] = []
    }

    private static let prefix = "drillctl-tmp-"

    /// The leftovers of killed commands, which are removed when this is first read or a first folder is made.
    package static let leftovers = removeLeftovers()

    package let path: String
    private let lock: Mutex<Int32?>

    package var url: URL { URL(filePath: path) }

    /// Makes an empty folder, which stays until ``remove()`` is called.
    package convenience init() throws {
        _ = Self.leftovers
        try self.init(in: FileManager.default.temporaryDirectory.path)
    }

    init(in parent: String) throws {
        while true {
            let path = "\(parent)/\(Self.prefix)\(UUID().uuidString)"
            guard mkdir(path, 0o700) == 0 else { throw Self.failure(in: parent) }
            // Until the folder is locked, another command may take it for a leftover.
            guard let folder = Self.open(path) else {
                guard errno == ENOENT else { throw Self.failure(in: parent) }
                continue
            }
            while flock(folder, LOCK_EX) != 0, errno == EINTR {}
            if access(path, F_OK) == 0 {
                self.path = path
                lock = Mutex(folder)
                return
            }
            close(folder)
        }
    }

    /// Removes the folder with all that is in it; the second time does nothing.
    package func remove() {
        guard let folder = lock.withLock({ $0.take() }) else { return }
        try? FileManager.default.removeItem(atPath: path)
        close(folder)
    }

    package static func removeLeftovers(in parent: String = FileManager.default.temporaryDirectory.path)
        -> Leftovers
    {
        var leftovers = Leftovers()
        let names = (try? FileManager.default.contentsOfDirectory(atPath: parent)) ?? []
        for path in names.filter({ $0.hasPrefix(prefix) }).sorted().map({ "\(parent)/\($0)" }) {
            guard let folder = open(path) else { continue }
            defer { close(folder) }
            var status = stat()
            guard fstat(folder, &status) == 0, status.st_uid == getuid(),
                flock(folder, LOCK_EX | LOCK_NB) == 0, access(path, F_OK) == 0
            else { continue }
            do {
                try FileManager.default.removeItem(atPath: path)
                leftovers.removed.append(path)
            } catch {
                leftovers.left.append("\(path): \(error.localizedDescription)")
            }
        }
        return leftovers
    }

    private static func open(_ path: String) -> Int32? {
        let descriptor = Foundation.open(path, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC)
        return descriptor < 0 ? nil : descriptor
    }

    private static func failure(in parent: String) -> DrillError {
        let reason = String(cString: strerror(errno))
        return DrillError(
            "no folder can be made in \(parent)", lastSeen: reason,
            next: "set TMPDIR to a folder that you can write to")
    }
}
