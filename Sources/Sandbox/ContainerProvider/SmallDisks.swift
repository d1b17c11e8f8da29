import Boundary
import Machines

/// A container machine's file systems of a fixed size; each is a tmpfs, since only that has a size without privilege.
///
/// They are mounted outside the machine, in a mount namespace that an idle process holds and from which each boot starts. So
/// they survive a power cut, and the machine's root user cannot enlarge them.
struct SmallDisks: Sendable {
    /// Where they are mounted in that namespace; `machine.py` shows them as `/dev/small-disk-N`.
    private(set) var folders: [String] = []
    /// Their sizes together, in mebibytes.
    private(set) var sizeMB = 0
    private var holder: NamespaceProcess?

    /// The command prefix that enters the disks' mount namespace; empty if there are no disks.
    var entering: [String] {
        holder?.commandProcessID.map { ["/usr/bin/nsenter", "--mount=/proc/\($0)/ns/mnt", "--"] } ?? []
    }

    /// The newest disk's path in the machine.
    var newest: String { "/dev/small-disk-\(folders.count - 1)" }

    /// Mounts one more disk, and returns all disks including the new one.
    func adding(sizeMB: Int, for machine: String, at site: Site) async throws -> SmallDisks {
        let folder = "\(site.folder)/machines/\(machine).small-disk-\(folders.count)"
        // The machine's root has the id 1 here.
        let script =
            #"mkdir -p "$0"; mount -n -t tmpfs -o "size=$1M,uid=1,gid=1,mode=755" small-disk "$0"; exec sleep inf"#
        let next = try await site.namespace.startSupervisor(
            entering + ["/usr/bin/unshare", "--mount", "--", "/bin/sh", "-ec", script, folder, "\(sizeMB)"],
            name: "small disk of \(machine)", log: site.log("\(machine)-small-disk"))
        try await eventually("\(machine) has a small disk", within: .seconds(30)) { () -> Void? in
            guard next.exit == nil else { throw Hopeless(next.lastWords) }
            return next.commandProcessID.flatMap(HostProcesses.program) == "sleep" ? () : nil
        }
        await holder?.kill()
        return SmallDisks(folders: folders + [folder], sizeMB: self.sizeMB + sizeMB, holder: next)
    }

    /// Frees the disks' memory; call it once the machine is off.
    func remove() async { await holder?.kill() }
}
