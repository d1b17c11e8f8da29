import Machines

/// The root file system of a machine is read-only, with files open for writing on it.
struct RootReadOnly: Fault {
    /// Why the file system became read-only.
    enum Cause: String, Sendable {
        /// The kernel meets an error in it and aborts its journal: from then on writes and `fsync` fail.
        ///
        /// The kernel's own switch for tests makes the error (`Documentation/ABI/testing/sysfs-fs-ext4`,
        /// `trigger_fs_error`); all that follows is the same as after a real one.
        case error = "after an error"
        /// An emergency remount (SysRq u), as a watchdog does it.
        ///
        /// This is worse: `fsync` then reports success for data that never reached the disk.
        case remount = "emergency remount"
    }

    var kind: String { "root file system read-only, \(cause.rawValue)" }
    let target: String
    let vantage = "another machine's GlusterFS, and who writes there"
    private let cause: Cause

    init(_ cause: Cause, on machine: String) {
        self.cause = cause
        target = machine
    }

    /// Makes the kernel meet the error, or remount the file system at once.
    func inject(into lab: Lab) async throws {
        let script =
            switch cause {
            case .error: "echo 1 >/sys/fs/ext4/vda/trigger_fs_error"
            case .remount: "echo 1 >/proc/sys/kernel/sysrq; echo u >/proc/sysrq-trigger"
            }
        try await lab.sandbox.machine(target).mustRun(
            ["sh", "-c", script], failing: "its root could not be made read-only")
    }

    /// Confirms that the peers have lost the machine's replica, and that its root refuses writes as read-only.
    ///
    /// The replica's server checks every ten seconds whether it can write. It may also end for other reasons, so its
    /// absence alone proves nothing.
    func confirm(in lab: Lab) async throws -> String {
        let lost = try await lab.volume.losesReplica(of: target)
        let write = try await lab.sandbox.machine(target).run("touch", "/var/tmp/read-only")
        guard write.exit != 0, write.stderr.contains("Read-only file system") else {
            throw DrillError(
                "\(target)'s root is not read-only", lastSeen: "exit \(write.exit) \(write.stderr)")
        }
        return "\(lost); nobody can write there"
    }
}
