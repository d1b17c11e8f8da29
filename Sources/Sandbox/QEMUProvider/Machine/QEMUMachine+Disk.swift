import Boundary
import Machines

/// Slows down or hangs the disk of a running machine.
///
/// nbdkit's filters `rate`, `delay` and `pause` can only be chosen at its start, and a restart would lose its volatile
/// cache, which is a different fault. So QEMU throttles the disk, and a hang sends the running server SIGSTOP.
extension QEMUMachine {
    func slowDisk(bytesPerSecond: Int) async throws {
        let devices = try await running().execute("query-block").array ?? []
        guard
            let device = devices.first(where: { $0["inserted"]["node-name"].string == "disk" })?["qdev"]
                .string
        else {
            throw MachineError(
                "\(name): its disk cannot be slowed", lastSeen: "QEMU has no device on the node `disk`")
        }
        let limits: JSON = [
            "id": .string(device), "bps": .int(bytesPerSecond), "bps_rd": 0, "bps_wr": 0, "iops": 0,
            "iops_rd": 0, "iops_wr": 0,
        ]
        _ = try await running().execute("block_set_io_throttle", limits)
        isDiskBusy = true
    }

    /// Freezes the disk server; the guest then waits for its disk without end, since virtio has no timeout.
    func hangDisk() async throws {
        guard let disk, disk.exit == nil else { throw MachineError.isOff(name) }
        disk.freeze()
        isDiskBusy = true
    }
}
