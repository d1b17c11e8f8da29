import Boundary
import Machines

/// Checks of the machines' disks: whether they take writes, and how much space is free.
struct Disks {
    private let sandbox: Sandbox

    init(in sandbox: Sandbox) { self.sandbox = sandbox }

    /// Waits until each machine's disk takes a mebibyte in ten seconds; returns what was seen, in a line.
    ///
    /// The user `nobody` writes it: a file system reserves its last blocks for root, and is full for everybody else
    /// before that.
    func takeWrites(within deadline: Duration) async throws -> String {
        try await sandbox.everyMachine { try await Self.takesWrites($0, within: deadline) }
        return "each accepts writes"
    }

    private static func takesWrites(_ machine: any Machine, within deadline: Duration) async throws {
        let write = """
            timeout 10 dd if=/dev/zero of=/var/tmp/disk bs=64k count=16 conv=fsync status=none
            status=$?
            rm -f /var/tmp/disk
            exit $status
            """
        try await eventually("\(machine.name)'s disk takes writes", within: deadline, every: .seconds(1)) {
            let said = try await machine.run(
                ["runuser", "-u", "nobody", "--", "sh", "-c", write], input: nil, deadline: .seconds(30))
            guard said.exit == 0 else { throw NotYet("exit \(said.exit) \(said.stderr)") }
        }
    }

    /// How many mebibytes are free for ordinary users on each machine's disk.
    ///
    /// - Throws: ``DrillError`` if a machine does not say.
    func free() async throws -> [String: Int] {
        try await sandbox.askEveryMachine { machine in
            let said = try await machine.mustRun(
                ["df", "--output=avail", "--block-size=1M", "/"], failing: "it does not report its free space"
            )
            guard let free = said.split(whereSeparator: \.isWhitespace).last.flatMap({ Int($0) }) else {
                throw DrillError("\(machine.name): df did not print the free space", lastSeen: said)
            }
            return free
        }
    }
}
