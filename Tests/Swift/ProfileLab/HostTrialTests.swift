import Boundary
import Foundation
import HostDoctor
import Testing

struct HostTrialTests {
    @Test(arguments: [("exit 3", 600, 3), ("wait", 2, 128 + SIGKILL)])
    func `a child ends with the command, or at the deadline`(then: String, seconds: Int, exit: Int32)
        async throws
    {
        let script = "sleep 120 >/dev/null 2>&1 & echo $!; \(then)"
        let ended = try await HostTrial.run(["sh", "-c", script], seconds: seconds)
        #expect(ended.exit == exit)
        let child = try #require(Int32(ended.text.trimmingCharacters(in: .newlines)))
        // A process that has ended has no program, even before it is reaped.
        let wait = "while [ -e /proc/\(child)/exe ]; do sleep 0.1; done"
        #expect(try await HostCommand.run(["sh", "-c", wait], deadline: .seconds(30)).succeeded)
    }
}
