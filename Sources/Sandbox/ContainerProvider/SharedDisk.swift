import Boundary
import Machines

/// The disk with a lab's shared folder.
///
/// It belongs to no machine, so a machine's fault does not affect it.
struct SharedDisk: Encodable {
    /// The disk's folder on the host, with the same layout as a machine's disk.
    let disk: String
    /// The path of the shared folder in the machines.
    let folder: String

    /// No machine can have this name.
    private static let name = "_shared"

    /// Nil if the lab has no shared folder.
    init?(at site: Site) {
        guard let folder = site.plan.sharedFolder else { return nil }
        disk = "\(site.folder)/machines/\(Self.name)"
        self.folder = folder
    }

    /// Creates the disk with the files of a checkpoint, or empty if `checkpoint` is nil.
    func restore(from checkpoint: String?, at site: Site) async throws {
        let scripts = Scripts(in: site.folder)
        try await run(
            checkpoint.map { scripts.archive("restore", disk, $0, Self.name) }
                ?? scripts.machine("as-root", disk, "mkdir", "-p", "upper", "plain\(folder)"), at: site)
    }

    func freeze(into checkpoint: String, at site: Site) async throws {
        try await run(Scripts(in: site.folder).archive("freeze", disk, checkpoint, Self.name), at: site)
    }

    private func run(_ command: [String], at site: Site) async throws {
        let said = try await site.namespace.runSupervisor(command, title: [folder], deadline: .seconds(900))
        guard said.succeeded else {
            throw MachineError(
                "the files of \(folder) could not be copied", lastSeen: said.lastWords,
                next: "check that the disk has free space (\(Disk.makeRoom))")
        }
    }
}
