import DrillManifest
import Machines
import Provisioning

/// Gives machines the further disks that a manifest names, as loop devices over files on their first disk.
///
/// These disks are thus part of every checkpoint, and lose their unflushed writes together with the first disk.
struct LoopDisks: Provisioner {
    let machines: [ProfileManifest.MachineEntry]

    var summary: String { "add the machines' disks" }

    /// Adds one disk; a loop device's partitions keep the loop device's name, so udev links them under the disk's name.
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
