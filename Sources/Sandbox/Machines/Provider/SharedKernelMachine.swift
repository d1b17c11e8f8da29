package import Boundary

/// A machine that shares the host's kernel, and whose files are a folder of the host.
package protocol SharedKernelMachine: Machine {
    /// Checks that the machine's root user is isolated from the host.
    func isolationChecks() async throws -> [BoundaryProof.Check]

    /// The disk space that the machine's own files take on the host, in mebibytes; its image does not count.
    func writtenMB() async throws -> Int

    /// Whether the kernel has killed a process because the machine as a whole had used all of its memory.
    var hasRunOutOfMemory: Bool { get }

    /// Gives the machine an empty file system of a fixed size, from its next boot on.
    ///
    /// The file system is in the host's memory, and survives a reboot or a power cut of the machine.
    ///
    /// - Returns: The file system's path in the machine.
    func addSmallDisk(sizeMB: Int) async throws -> String

    /// Leaves the running machine to another process; this one must not use it any more.
    func lend() async throws -> SandboxLoan.Machine
}
