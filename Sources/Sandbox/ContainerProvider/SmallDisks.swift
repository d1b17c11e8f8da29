import Boundary
import Machines

/// The file systems of a fixed size that a container machine has: without privilege, only a tmpfs has a size.
///
/// They are mounted outside the machine, in a mount namespace that an idle process holds and from which each boot
/// starts. So they outlast the machine's power, and its root cannot enlarge them.
struct SmallDisks: Sendable {
    /// Where they are mounted in that namespace; `machine.py` shows them as `/dev/small-disk-N`.
    private(set) var folders: [String] = []
    /// Their sizes together, in mebibytes.
    private(set) var sizeMB = 0
    private var holder: NamespaceProcess?

    /// What makes a command of the supervisor start in that namespace.
    var entering: [String] {
        holder?.commandProcessID.map { ["/usr/bin/nsenter", "--mount=/proc/\($0)/ns/mnt", "--"] } ?? []
    }

    /// The folder that the newest one has in the machine.
    var newest: String { "/dev/small-disk-\(folders.count - 1)" }

    /// These and one more.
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

    /// Gives their memory back, once the machine is off.
    func remove() async { await holder?.kill() }
}
