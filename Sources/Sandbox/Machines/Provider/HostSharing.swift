/// A machine whose files are a folder of the host, so that no size of a disk bounds them.
package protocol DisklessMachine: Machine {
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
