import Machines

/// The disk of a machine is full to the last block, as when a log grows unnoticed.
struct DiskFull: Fault {
    let kind = "disk full"
    let target: String
    let vantage = "another machine's GlusterFS"

    init(on machine: String) { target = machine }

    /// Fills the disk with one of the app's logs.
    ///
    /// The blocks are only allocated and not written, in ever smaller pieces.
    func inject(into lab: Lab) async throws {
        let script = """
            log=/var/log/canary-debug.log
            for piece in 64M 1M 64k 4k; do
              while fallocate --offset "$(stat -c %s "$log" 2>/dev/null || echo 0)" --length "$piece" "$log"; do :; done
            done 2>/dev/null
            sync
            """
        try await lab.sandbox.machine(target).mustRun(
            ["sh", "-c", script], deadline: .seconds(60), failing: "its disk could not be filled")
    }

    /// Confirms that a peer sees no free block there.
    ///
    /// Other effects may take hours: PostgreSQL goes on in log segments that it recycles, and in pages that have room.
    func confirm(in lab: Lab) async throws -> String {
        try await lab.volume.runsOutOfSpace(on: target)
    }
}
