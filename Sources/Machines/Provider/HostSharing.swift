/// A machine whose files are a folder of the host, so that no size of a disk bounds them.
package protocol DisklessMachine: Machine {
    /// The room that its own files take on the host, in mebibytes; those of its image do not count.
    func writtenMB() async throws -> Int

    /// Gives it an empty file system that can be full, from its next boot on.
    ///
    /// That is in the host's memory, and outlasts a reboot or a power cut of the machine.
    ///
    /// - Returns: Its folder in the machine.
    func addSmallDisk(sizeMB: Int) async throws -> String
}

/// The capability to limit memory and the number of processes: of a machine, and of a unit or container in it.
///
/// It is no case of ``Capability``, because that is public and may get no new one.
package enum ResourceLimits {
    /// Its name in manifests and messages.
    package static let name = "resource-limits"
}

extension Provider {
    /// Whether its machines have ``ResourceLimits``; containers are given no cgroup controller.
    package var enforcesLimits: Bool { capabilities.contains(.ownKernel) }
}
