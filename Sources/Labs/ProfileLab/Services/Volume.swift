import Boundary
import Foundation
import Machines

/// The replicated volume: a copy of every file on each machine's disk.
struct Volume: Sendable {
    private let sandbox: Sandbox
    /// Its name.
    static let name = "shared"

    init(in sandbox: Sandbox) { self.sandbox = sandbox }

    /// The folders in which each machine keeps its replica, as a shell's pattern.
    ///
    /// A machine that has joined again has a further folder with a date in its name; the last folder is the one in use.
    static let bricks = "/srv/brick/shared*"

    /// Where the files of the replica are.
    static let brick = bricks + "/uploads"

    /// The prefix of files that have existed for long and that no client writes to.
    static let standing = "standing-"

    /// Where each machine has it mounted.
    private static let mount = "/srv/shared/uploads"

    /// The digests of the files that nobody writes to, as each machine reads them through its own mount.
    ///
    /// The cached content is dropped first: a mount keeps it as long as a file's time is unchanged, and damage behind
    /// GlusterFS's back does not change the time.
    ///
    /// - Throws: ``DrillError`` if a machine cannot read the volume: an app that moved there would be without it. A lab
    ///   that is still being built has none of these files, which is no error.
    func standingFiles() async throws -> Set<String> {
        try await sandbox.lines(
            of: [
                "sh", "-ec",
                """
                cd \(Self.mount)
                find . -maxdepth 1 -name '\(Self.standing)*' -exec dd if={} iflag=nocache count=0 status=none \\;
                find . -maxdepth 1 -name '\(Self.standing)*' -exec sha256sum {} +
                """,
            ],
            deadline: .seconds(60), failing: "it cannot read the volume through its own mount")
    }

    /// The volume's options, a line each.
    ///
    /// Without some of them it still takes writes, but loses them at the next power cut.
    func options() async throws -> [Substring] {
        let said = try await ask(sandbox.machine(sandbox.plan.machines[0].name), "info", Self.name)
        let parts = said.stdout.split(separator: "Options Reconfigured:\n")
        guard said.exit == 0, parts.count == 2 else {
            throw DrillError("the volume does not report its options", lastSeen: said.stdout + said.stderr)
        }
        return parts[1].split(separator: "\n")
    }

    /// The volume's files on each machine's own disk.
    func replicas() async throws -> Replicas { try await Replicas(of: sandbox) }

    /// Waits until the replicas are connected, healed and equal, and each machine runs its daemons and has the volume
    /// mounted.
    ///
    /// GlusterFS's own tool is not enough: it reports a replica as healed that was wiped behind its back. So the
    /// machines' disks are compared, too. ``Standing`` checks what each machine reads through its mount.
    ///
    /// - Returns: What was seen, in a line.
    func becomesWhole(within deadline: Duration) async throws -> String {
        let machine = try sandbox.machine(sandbox.plan.machines[0].name)
        let replicas = sandbox.plan.machines.count
        try await eventually(
            "the volume is healthy on \(replicas) machines", within: deadline, every: .seconds(1)
        ) {
            let info = try await ask(machine, "heal", Self.name, "info")
            guard info.exit == 0 else { throw NotYet(info.stdout + info.stderr) }
            if let complaint = HealInfo(info.stdout).complaint(replicas: replicas) { throw NotYet(complaint) }
        }
        let files = try await eventually(
            "the replicas have the same files", within: deadline, every: .seconds(1)
        ) {
            let replicas = try await self.replicas()
            if let complaint = replicas.complaint { throw NotYet(complaint) }
            return replicas.settled.count
        }
        try await eventually(
            "each machine runs the daemons of its replica", within: deadline, every: .seconds(1)
        ) {
            let running = try await sandbox.lines(
                of: VolumeDaemons.listing, failing: "it runs nothing for the volume")
            let machines = sandbox.plan.machines.map(\.name)
            if let complaint = VolumeDaemons.complaint(running: running, machines: machines) {
                throw NotYet(complaint)
            }
        }
        try await eventually("each machine has the volume mounted", within: deadline, every: .seconds(1)) {
            try await sandbox.lines(
                of: ["ls", Self.mount], failing: "it cannot read the volume through its own mount")
        }
        return "\(replicas) replicas connected, nothing to heal, \(files) files on each, read by each"
    }

    /// Waits until a machine's peers have lost its replica; returns what one of them reports.
    func losesReplica(of machine: String, within deadline: Duration = .seconds(180)) async throws -> String {
        try await eventually(
            "the others have lost \(machine)'s replica", within: deadline, every: .seconds(1)
        ) {
            let said = try await ask(peer(of: machine), "heal", Self.name, "info")
            guard
                let replica = HealInfo(said.stdout).replicas.first(where: {
                    $0.brick.hasPrefix("\(machine):")
                })
            else { throw NotYet("its status is not reported: \(said.stdout)\(said.stderr)") }
            // Any other status may come from a tool that was killed halfway.
            guard replica.status == "Transport endpoint is not connected" else {
                throw NotYet("\(replica.brick): \(replica.status)")
            }
            return "\(machine)'s replica: \(replica.status)"
        }
    }

    /// Waits until a peer sees no free space on a machine's disk; returns what it reports.
    func runsOutOfSpace(on machine: String) async throws -> String {
        try await eventually("no space is left on \(machine)", within: .seconds(60), every: .seconds(1)) {
            let said = try await ask(peer(of: machine), "status", Self.name, "detail")
            let bricks = said.stdout.components(separatedBy: "Brick  ").filter { $0.contains("\(machine):") }
            guard
                let free = bricks.first?.split(separator: "\n").first(where: {
                    $0.hasPrefix("Disk Space Free")
                })
            else { throw NotYet("its status is not reported: \(said.stdout)\(said.stderr)") }
            guard let left = free.split(whereSeparator: \.isWhitespace).last, Self.isNothing(left)
            else { throw NotYet(String(free)) }
            return "\(machine): \(free.split(whereSeparator: \.isWhitespace).joined(separator: " "))"
        }
    }

    /// Whether no space is usable: ext4 reserves 4096 blocks of 4 KiB, and counts them as free (`reserved_clusters`).
    private static func isNothing(_ free: Substring) -> Bool {
        if free.hasSuffix("MB") { return Double(free.dropLast(2)).map { $0 <= 16 } ?? false }
        return free.hasSuffix("KB") || free.hasSuffix("Bytes")
    }

    /// Runs `gluster volume` on a machine, for 45 s at most: it does not answer while a disk hangs.
    private func ask(_ machine: any Machine, _ question: String...) async throws -> GuestCommandResult {
        try await machine.run(
            ["timeout", "45", "gluster", "volume"] + question, input: nil, deadline: .seconds(60))
    }

    private func peer(of machine: String) throws -> any Machine {
        let peer = sandbox.plan.machines.map(\.name).first { $0 != machine }
        return try sandbox.machine(peer ?? machine)
    }
}
