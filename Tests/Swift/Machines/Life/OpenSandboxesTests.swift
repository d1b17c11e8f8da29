import Foundation
import Testing

@testable import Machines

/// Ctrl-C ends all sandboxes, and no new one is begun after that.
@Suite struct OpenSandboxesTests {
    @Test func nothingIsBegunOnceAllAreBeingEnded() async {
        await #expect(processExitsWith: .exitCode(7)) {
            guard !OpenSandboxes.areClosing, (try? OpenSandboxes.checkMayBegin()) != nil else { exit(1) }
            await OpenSandboxes.closeAll()
            guard OpenSandboxes.areClosing else { exit(2) }
            do { try OpenSandboxes.checkMayBegin() } catch is CancellationError { exit(7) } catch { exit(3) }
        }
    }

    /// A sandbox that is being opened has a folder but no namespace yet.
    ///
    /// Whoever opens it learns that all are being ended, and either hands it over to be ended or removes it.
    @Test func oneThatIsBeingOpenedIsWaitedForAndEnded() async {
        await #expect(processExitsWith: .exitCode(7)) {
            OpenSandboxes.noteOpening("s-0001")
            OpenSandboxes.noteOpening("s-0002")
            Task {
                while !OpenSandboxes.areClosing { await Task.yield() }
                OpenSandboxes.noteOpen("s-0001") { OpenSandboxes.noteEnd(of: "ended", succeeded: false) }
                OpenSandboxes.remove("s-0002")
            }
            await OpenSandboxes.closeAll()
            exit(OpenSandboxes.left == ["ended"] ? 7 : 1)
        }
    }

    /// The list of what is left must not name a sandbox that a second try has ended.
    @Test func whatEndedAtTheSecondTryIsNotLeft() async {
        await #expect(processExitsWith: .exitCode(7)) {
            for (id, ended) in [("s-1", false), ("s-1", false), ("s-2", false), ("s-1", true)] {
                OpenSandboxes.noteEnd(of: id, succeeded: ended)
            }
            exit(OpenSandboxes.left == ["s-2"] ? 7 : 1)
        }
    }
}
