package import Boundary

/// A machine that shares the host's kernel, and whose files are a folder of the host.
package protocol SharedKernelMachine: Machine {
    /// Checks what keeps its root from the host.
    func isolationChecks() async throws -> [BoundaryProof.Check]

    /// The room that its own files take on the host, in mebibytes; those of its image do not count.
    func writtenMB() async throws -> Int

    /// Whether the kernel has killed a process because the machine as a whole had used all of its memory.
    var hasRunOutOfMemory: Bool { get }

    /// Gives it an empty file system that can be full, from its next boot on.
    ///
    /// That is in the host's memory, and outlasts a reboot or a power cut of the machine.
    ///
    /// - Returns: Its folder in the machine.
    func addSmallDisk(sizeMB: Int) async throws -> String
}
