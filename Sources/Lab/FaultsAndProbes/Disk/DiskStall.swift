import Machines
import Provisioning

/// A disk that hardly works, as worn-out and overheated ones do, until its machine loses power.
protocol DiskStall: MachineAction {}

extension DiskStall {
    var needs: Set<Capability> { [.volatileDisk] }

    var confirmations: [ConfirmProbe] {
        // A healthy disk needs two seconds at most. The probe only reads, so that it leaves nothing behind, and it does not
        // wait for `dd`, because a process that waits for a disk cannot be killed.
        let script = """
            read -rt 15 _ < <(exec dd if=/dev/vda of=/dev/null bs=64k count=16 iflag=direct 2>&1) || echo stalled
            """
        return machines.map { machine in
            .own("a mebibyte from the disk of \(machine)", within: .seconds(20)) { testbed in
                let said = try await testbed.answer(of: ["bash", "-c", script], on: machine)
                guard said.hasPrefix("stalled") else { throw NotYet("the disk of \(machine) is not slow") }
                return "\(machine) has not read a mebibyte from its disk in 15 s"
            }
        }
    }
}

/// `disk.slow`: the disk reads and writes 16 KiB a second.
struct SlowDisk: DiskStall {
    let machines: [String]
    var summary: String { "slow disk" }

    func act(on machine: any Machine) async throws { try await machine.slowDisk(bytesPerSecond: 16 << 10) }
}

/// `disk.stuck`: the disk does not answer.
struct StuckDisk: DiskStall {
    let machines: [String]
    var summary: String { "stuck disk" }

    func act(on machine: any Machine) async throws { try await machine.hangDisk() }
}
