import Boundary
import Foundation

/// The folder in which sandboxes live on this host: one folder for each, named by its id.
///
/// It is `$DRILL_RUNS`, or `/var/tmp/drills-UID`. The default is not in `/tmp`, since sandboxes write whole disks, and
/// `/tmp` is in memory on many hosts. Runs of several processes share the folder.
package struct RunFolders: Sendable {
    /// Its absolute path.
    package let root: String

    /// Opens the folder, making it if there is none.
    ///
    /// - Throws: `MachineError` when the folder belongs to another user, is open to others, or is a
    ///   symbolic link.
    package static func open(
        environment: [String: String] = ProcessInfo.processInfo.environment
    ) throws -> RunFolders {
        let root = try PrivateFolder.open(
            "DRILL_RUNS", in: environment, otherwise: "/var/tmp/drills-\(getuid())")
        let runs = RunFolders(root: root)
        try HostFiles.makePrivateFolder("\(runs.root)/leases")
        return runs
    }

    /// The ids of all sandboxes that have a folder or a lease, living and dead.
    package var sandboxes: [String] {
        func names(_ folder: String) -> [String] {
            (try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []
        }
        let leases = names("\(root)/leases").map { String($0.prefix { $0 != "." }) }
        return Set(names(root) + leases).filter(SandboxID.isOne).sorted()
    }

    /// The folder of a sandbox.
    package func folder(of id: String) -> String { "\(root)/\(id)" }

    /// The part of a sandbox's folder that both the sandbox and the harness can write to; inside, it is `/sandbox`.
    package static func shared(in folder: String) -> String { "\(folder)/shared" }

    /// What the owner of a sandbox wrote about it; nil if there is no such sandbox.
    package func record(of id: String) -> LeaseRecord? { saved(LeaseRecord.self, at: leaseFile(of: id)) }

    /// Whether the owner of a sandbox is alive.
    package func isHeld(_ id: String) -> Bool {
        guard exists(leaseFile(of: id)) else { return false }
        guard let free = try? FileLock.attempt(leaseFile(of: id), .shared) else {
            // The lock may also be held by a reaper, while it removes what a dead owner left.
            return record(of: id)?.owner.isAlive ?? true
        }
        free.release()
        return false
    }

    /// Runs `body` unless a process that shares this folder is running one under the same name; nil if one is.
    ///
    /// - Throws: What `body` throws; `MachineError` if the lock file cannot be made.
    package func alone<Value>(_ name: String, _ body: () async throws -> Value) async throws -> Value? {
        guard let lock = try FileLock.attempt("\(root)/\(name).lock", .exclusive) else { return nil }
        defer { lock.release() }
        return try await body()
    }

    /// Whether a process is running the body of ``inTurn(_:waits:_:)`` under this name.
    package func isTaken(_ name: String) -> Bool {
        exists("\(root)/\(name).lock") && (try? FileLock.attempt("\(root)/\(name).lock", .shared)) == nil
    }

    /// Runs `body` once no other process runs one under the same name; `waits` is called if that takes time.
    package func inTurn<Value>(_ name: String, waits: () -> Void = {}, _ body: () async throws -> Value)
        async throws
        -> Value
    {
        let attempt: @Sendable () throws -> FileLock? = {
            try FileLock.attempt("\(root)/\(name).lock", .exclusive)
        }
        let free = try attempt()
        if free == nil { waits() }
        let lock = if let free { free } else { try await eventually(name, within: .seconds(7200), attempt) }
        defer { lock.remove() }
        return try await body()
    }

    /// The file that a sandbox's owner keeps locked.
    ///
    /// It is not in the sandbox's folder, so that the whole folder can be removed while the lock is held.
    func leaseFile(of id: String) -> String { "\(root)/leases/\(id).json" }
}

/// How sandboxes are named.
enum SandboxID {
    static func random() -> String {
        let digits = String(UInt16.random(in: .min ... .max), radix: 16)
        return "s-" + String(repeating: "0", count: 4 - digits.count) + digits
    }

    static func isOne(_ name: String) -> Bool {
        name.count == 6 && name.hasPrefix("s-") && name.dropFirst(2).allSatisfy(\.isHexDigit)
    }
}
