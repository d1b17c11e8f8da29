import Foundation
package import Machines

/// Which files of the secret store the steps after a boot have read; no machine can see that folder.
package struct BootReads {
    private let safe: String
    private let list: URL

    package init(of sandbox: Sandbox) {
        self.init(safe: sandbox.safe, list: "\(sandbox.folder)/boot-reads.json")
    }

    init(safe: String, list: String) {
        self.safe = safe
        self.list = URL(filePath: list)
    }

    /// Runs those steps, and notes what they read by the files' access times.
    package func record(during steps: () async throws -> Void) async throws {
        let paths = try [""] + FileManager.default.subpathsOfDirectory(atPath: safe)
        let never = [timespec(), timespec(tv_sec: 0, tv_nsec: Self.omit)]
        for path in paths { utimensat(AT_FDCWD, "\(safe)/\(path)", never, AT_SYMLINK_NOFOLLOW) }
        try await steps()
        let read = paths.filter(wasRead)
        if try showsReads() { try JSONEncoder().encode(read).write(to: list) }
    }

    /// Tries it out, since a file system may be mounted with `noatime` or `nodiratime`.
    private func showsReads() throws -> Bool {
        _ = try FileManager.default.contentsOfDirectory(atPath: safe)
        return wasRead("")
    }

    private func wasRead(_ path: String) -> Bool {
        var status = stat()
        return lstat("\(safe)/\(path)", &status) != 0 || status.st_atim.tv_sec != 0
    }

    /// Whether a boot may depend on some of these files or folders; the store itself has the empty path.
    package func mayInclude(_ paths: Set<String>) -> Bool {
        let read = try? JSONDecoder().decode([String].self, from: Data(contentsOf: list))
        return !paths.isDisjoint(with: read ?? Array(paths))
    }

    /// `UTIME_OMIT`, which Swift does not import.
    private static let omit = (1 << 30) - 2
}
