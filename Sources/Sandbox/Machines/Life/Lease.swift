package import Foundation
import Synchronization

/// What the owner of a sandbox says about it, in its lease file.
package struct LeaseRecord: Sendable, Codable {
    /// The sandbox's id.
    package let id: String
    /// The process that owns the sandbox.
    package let owner: ProcessIdentity
    /// When the sandbox was made.
    package let started: Date
    /// What the sandbox is for, in a few words, such as the drill's name.
    package let purpose: String
    /// The profile that it was made from.
    package let profile: String
    /// The names of its machines.
    package let machines: [String]
    /// The folder of the project that it belongs to; nil if it has none.
    package let project: String?
}

/// The ownership of one sandbox: its folder, and a lock that the kernel releases when this process dies.
final class Lease: Sendable {
    /// The sandbox's id, such as `s-4f2a`.
    let id: String
    /// The sandbox's folder on this host.
    let folder: String
    /// Nil if another process owns the sandbox, and so removes its folder.
    private let lock: FileLock?
    /// Held during ``release()``: a second caller waits for the first, and then finds nothing left to do.
    private let releasing = Mutex(())

    init(id: String, folder: String, lock: FileLock?) {
        self.id = id
        self.folder = folder
        self.lock = lock
    }

    /// Makes the folder of a new sandbox and owns it.
    ///
    /// The lock comes first, so no reaper ever sees a folder that is not owned yet.
    static func take(
        in runs: RunFolders, purpose: String, profile: String, machines: [String] = [], project: String? = nil
    ) throws
        -> Lease
    {
        guard let owner = ProcessIdentity.current else {
            throw MachineError("cannot read the start time of this process", next: "mount /proc")
        }
        for _ in 0..<1000 {
            let id = SandboxID.random()
            guard let lock = try FileLock.attempt(runs.leaseFile(of: id), .exclusive) else { continue }
            // If a folder of this name exists already, it is left to the reaper, and another name is tried.
            guard mkdir(runs.folder(of: id), 0o700) == 0 else {
                if errno == EEXIST { continue }
                let error = MachineError.system(
                    "cannot make a sandbox's folder in \(runs.root)",
                    next: "free some space there, or set DRILL_RUNS")
                lock.remove()
                throw error
            }
            let record = LeaseRecord(
                id: id, owner: owner, started: Date(), purpose: purpose, profile: profile, machines: machines,
                project: project)
            let lease = Lease(id: id, folder: runs.folder(of: id), lock: lock)
            do { try lock.write(JSONEncoder().encode(record)) } catch {
                lease.release()
                throw error
            }
            return lease
        }
        throw MachineError("\(runs.root) has no free name for a sandbox", next: "run `drillctl reap`")
    }

    /// Removes the folder with the machines' files, for which ``release()`` may lack the time or the permissions.
    func clear() async -> Bool {
        guard lock?.isHeld == true else { return true }
        return (try? await SandboxFolder.remove(folder)) != nil
    }

    /// Ends the ownership, and leaves the folder to the reaper.
    func abandon() { lock?.release() }

    /// Removes the folder and ends the ownership; what cannot be removed is left to the reaper.
    ///
    /// The sandbox's processes must have ended. The second time does nothing.
    func release() {
        releasing.withLock { _ in
            // After an earlier release, another sandbox may have the same name by now.
            guard let lock, lock.isHeld else { return }
            // The lock is given up last, so that no reaper or new sandbox finds a half-removed folder.
            try? FileManager.default.removeItem(atPath: folder)
            if exists(folder) { lock.release() } else { lock.remove() }
        }
    }
}
