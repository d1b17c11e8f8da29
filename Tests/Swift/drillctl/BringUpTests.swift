import Foundation
import Testing

/// What a failed bring-up reports and leaves behind.
@Suite struct BringUpTests {
    private var program: Program

    init() throws {
        program = try Program()
        try program.hideLabPrograms()
    }

    @Test("Without the tools, `up` names the command that brings them, and leaves nothing")
    func noTools() async throws {
        let ended = try await program.run(["up"])
        #expect(ended.exit == 2 && ended.out.isEmpty)
        try expectGolden(ended.err, "error-up-no-tools")
        #expect(try await program.run(["list"]).out == "no sandbox exists\n")
    }

    @Test("A supervisor that fails says why to whoever started it")
    func supervisor() async throws {
        let ended = try await program.run(["supervise"])
        #expect(ended.exit == 2)
        #expect(ended.out.contains(#"{"failed":"#) || ended.out.contains(#""failed""#))
        #expect(ended.err.contains("make setup"))
    }

    @Test("A supervisor that ended and left its sandbox is not waited for")
    func leftBehind() async throws {
        var program = try Program()
        program.environment["OWNER"] = """
            import fcntl, json, os, signal
            os.umask(0o077); runs = os.environ["DRILL_RUNS"]
            os.makedirs(runs + "/leases"); os.mkdir(runs + "/s-0001")
            lease = open(runs + "/leases/s-0001.json", "w"); fcntl.flock(lease, fcntl.LOCK_EX)
            owner = {"pid": os.getpid(), "started": int(open("/proc/self/stat").read().split()[21])}
            json.dump({"id": "s-0001", "owner": owner, "started": 0, "purpose": "drillctl up", "profile": "cluster",
            "machines": ["pi1", "pi2", "pi3"]}, lease)
            lease.flush(); print("up", flush=True); signal.alarm(60); signal.pause()
            """
        program.wrapper = ["/bin/sh", "-c", #"python3 -c "$OWNER" | { read -r up; exec "$0" "$@"; }"#]
        let ended = try await program.run(["down"])
        #expect(ended.exit == 2)
        #expect(ended.err.contains("ended and left SCRATCH/r/s-0001; run `drillctl reap`"), "\(ended)")
    }
}
