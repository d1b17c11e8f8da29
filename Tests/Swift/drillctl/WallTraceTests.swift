import Foundation
import Testing

/// Runs Scripts/wall-trace.sh on small programs, with the real strace.
@Suite struct WallTraceTests {
    /// Traces a shell command, on a host that has a checkpoint with secrets.
    private func trace(_ command: String) async throws -> Program.Ending {
        var program = try Program()
        _ = try FakeCheckpoint(in: program)
        program.wrapper = ["/usr/bin/env", "DRILLCTL=\(program.path)"]
        program.path = "\(Program.checkout)/Scripts/wall-trace.sh"
        return try await program.run(["\(program.scratch)/trace", "/bin/sh", "-c", command])
    }

    static let wall = "bwrap --unshare-user --unshare-net --unshare-pid --dev-bind / / --proc /proc"
    /// Nothing listens on this port, and the address does not lead to another host.
    static let curl = "curl --silent http://127.0.0.1:9/"

    @Test("What speaks IP behind the wall passes")
    func behind() async throws {
        let ended = try await trace("\(Self.wall) \(Self.curl); true")
        #expect(ended.exit == 0, "\(ended)")
        #expect(ended.out.contains("inside: 0 IP calls outside"))
        #expect(ended.out.contains(/searched 1 file for 8 known secrets .*: 0 findings/))
    }

    @Test("What speaks IP outside is told with process, call and address, even when the command succeeds")
    func outside() async throws {
        let ended = try await trace("\(Self.wall) \(Self.curl); \(Self.curl); true")
        #expect(ended.exit == 1)
        #expect(
            ended.out.contains(#/line \d+: /usr/bin/curl \(\d+\) called connect\(.*127\.0\.0\.1/#),
            "\(ended.out)")
    }

    @Test("A secret among the arguments of a process is told, behind the wall too")
    func argument() async throws {
        let ended = try await trace("\(Self.wall) /bin/echo \(FakeCheckpoint.token)")
        #expect(ended.exit == 1)
        #expect(ended.out.contains("the secret `operator-token`"), "\(ended.out)")
    }

    @Test("The command's own failure comes first")
    func failure() async throws {
        #expect(try await trace("\(Self.curl); exit 7").exit == 7)
    }
}
