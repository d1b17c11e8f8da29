import Boundary
import Machines

/// The disk of a machine is slow or stops answering, as worn-out and overheated ones do, until its power is cut.
struct DiskStall: Fault {
    enum Problem: Sendable {
        /// It reads and writes 16 KiB a second.
        case slow
        /// It does not answer.
        case stuck
    }

    private let problem: Problem
    let target: String

    init(_ problem: Problem, on machine: String) {
        self.problem = problem
        target = machine
    }

    var kind: String { problem == .slow ? "slow disk" : "stuck disk" }
    var vantage: String {
        problem == .slow ? "a program on the machine that writes" : "another machine's GlusterFS, or the app"
    }

    private static let bytesPerSecond = 16 << 10
    /// How many seconds a disk may take to write a mebibyte before it counts as slow.
    ///
    /// A healthy disk needs at most two, this one more than a minute.
    private static let timeout = 20

    /// Slows the disk at its controller, or stops its server.
    func inject(into lab: Lab) async throws {
        let machine = try lab.sandbox.machine(target)
        switch problem {
        case .slow: try await machine.slowDisk(bytesPerSecond: Self.bytesPerSecond)
        case .stuck: try await machine.hangDisk()
        }
    }

    /// Confirms that a slow disk does not take a mebibyte in twenty seconds, or that a stuck one cuts off its replica
    /// or blocks the volume.
    ///
    /// GlusterFS checks whether it can write to a replica, and first opens a file, without a deadline. If the disk is
    /// already stuck by then, the check itself hangs: the replica stays connected and blocks everybody who writes to
    /// the volume (seen in a game day).
    func confirm(in lab: Lab) async throws -> String {
        switch problem {
        case .stuck:
            do {
                return try await lab.volume.losesReplica(of: target, within: .seconds(90))
            } catch is WaitError {}
            do {
                let words = try await lab.app.misses("volume", within: .seconds(120))
                return "\(target)'s replica is connected, and the volume: \(words)"
            } catch is WaitError {}
            // The replica may have been disconnected since, and the volume may work again without it.
            return try await lab.volume.losesReplica(of: target, within: .seconds(90))
        case .slow:
            let machine = try lab.sandbox.machine(target)
            // `dd` runs in the background, because a process that waits for a disk cannot be killed.
            let script = """
                dd if=/dev/zero of=/var/tmp/slow bs=64k count=16 conv=fsync >/dev/null 2>&1 &
                sleep \(Self.timeout)
                kill -0 $!
                """
            try await machine.mustRun(
                ["sh", "-c", script], deadline: .seconds(90), failing: "its disk is not slow")
            return "\(target): a mebibyte was not written in \(Self.timeout) s"
        }
    }
}
