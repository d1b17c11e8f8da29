import Boundary
import Foundation

/// Operations on the host's disk: flushing, removing, and measuring space.
package enum Disk {
    /// Flushes a file or folder to the disk, so that it survives a power cut.
    static func flush(_ path: String) throws {
        let descriptor = open(path, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else { throw MachineError.system("cannot open \(path)") }
        defer { close(descriptor) }
        guard fsync(descriptor) == 0 else { throw MachineError.system("cannot write \(path) through") }
    }

    /// The command that makes room on the cache's disk.
    package static let makeRoom = "drillctl cache prune --keep 3G"

    /// The free space, in mebibytes, if it is so little that a failure is blamed on a full disk; otherwise nil.
    ///
    /// With less than 64, the next write to a guest's disk or memory would not have fitted.
    package static func scarceMB(at path: String) -> Int? {
        freeMB(at: path).flatMap { $0 < 64 ? $0 : nil }
    }

    /// Replaces an error with one that names the full disk, if the disk of `folder` is full.
    ///
    /// QEMU halts a guest whose write does not fit, and the only symptom is that the guest stops answering. Call this before
    /// anything is removed, since that frees space.
    static func explaining(_ error: any Error, at folder: String) -> any Error {
        guard let free = scarceMB(at: folder), !(error is CancellationError) else { return error }
        return MachineError(
            "the disk of \(folder) was full: \(free) MB were free", lastSeen: "\(error)",
            next: "\(makeRoom), or set DRILL_RUNS to a larger disk")
    }

    /// The free space for this user, in mebibytes; nil if it cannot be determined.
    ///
    /// Only root may use the blocks that a file system reserves for it.
    package static func freeMB(at path: String) -> Int? {
        var status = statvfs()
        guard statvfs(path, &status) == 0 else { return nil }
        let free = geteuid() == 0 ? status.f_bfree : status.f_bavail
        return Int((UInt64(free) * UInt64(status.f_frsize)) >> 20)
    }

    /// The command prefix under which this user may remove the files of its subordinate ids.
    static var asOwner: [String] { geteuid() == 0 ? [] : (try? SubordinateIDs.current().asRoot) ?? [] }

    /// Removes a folder and everything in it, even the files of machines and what a killed image build left.
    ///
    /// An ordinary user can remove these only inside a user namespace, since they have many owners. A build's own
    /// cleanup may also still be running. So if the first attempt fails, `rm` runs as root of such a namespace.
    package static func remove(_ path: String) async throws {
        do { try await onOwnThread { try FileManager.default.removeItem(atPath: path) } } catch {
            let said = try await HostCommand.run(
                asOwner + ["rm", "-rf", "--one-file-system", path], deadline: .seconds(300))
            guard said.succeeded else {
                throw MachineError(
                    "\(path) cannot be removed", lastSeen: said.lastWords,
                    next: "sudo rm -rf --one-file-system '\(path)'")
            }
        }
    }

    /// The space that a cache entry's files take on the disk, in bytes; holes in sparse files do not count.
    static func bytesOnDisk(_ path: String) -> Int64 {
        let items = (try? FolderWalk.files(inEntry: path)) ?? []
        let trees = saved(Manifest.self, at: "\(path)/\(Manifest.name)")?.trees ?? []
        return (items.map(\.bytesOnDisk) + trees.map(\.bytesOnDisk)).reduce(GrowingEntry.bytes(in: path), +)
    }

    /// Runs blocking work on its own thread, because on the cooperative pool it could delay every deadline.
    package static func onOwnThread<Result: Sendable>(
        _ work: @escaping @Sendable () throws -> Result
    ) async throws -> Result {
        try await withCheckedThrowingContinuation { continuation in
            Thread.detachNewThread {
                continuation.resume(with: Swift.Result { try work() })
            }
        }
    }
}
