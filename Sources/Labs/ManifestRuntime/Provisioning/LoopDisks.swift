import DrillEngine
import DrillManifest
import Machines

/// Gives machines the further disks that a manifest names, as loop devices over files on their first disk.
///
/// So these disks are part of every checkpoint, and lose their unflushed writes with the first.
struct LoopDisks: Provisioner {
    let machines: [ProfileManifest.MachineEntry]

    var summary: String { "add the machines' disks" }

    /// A device node cannot have partitions under another name, so udev links each of them.
    private static let script = String(decoding: PackageResources.loop_disk_sh, as: UTF8.self)

    func provision(_ testbed: Testbed, progress: BringUp) async throws {
        for machine in machines {
            for (index, disk) in machine.disks.enumerated() {
                try await testbed.output(
                    of: ["sh", "-euc", Self.script, "disk", disk.device, "\(disk.sizeMB)", "\(100 + index)"],
                    on: machine.name, timeout: .seconds(60))
            }
        }
    }
}
