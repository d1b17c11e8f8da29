import ArgumentParser
import Basics
import DrillEngine
import Foundation
import Machines

/// Releases a sandbox that KEEP=1 holds.
struct Release: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Delete a sandbox kept by KEEP=1.",
        discussion: """
            With KEEP=1 in its environment, a drill that does not pass pauses at the failed step. It keeps \
            its lab until you run this command or press Ctrl-C.

            Example:
              $ KEEP=1 swift test --filter VaultSeal     (in another terminal)
              $ drillctl ssh pi1
              $ drillctl release s-4f2a
            """)

    @Argument(help: "The sandbox, as `drillctl list` names it.") var id: String

    func run() throws {
        let entry = try SandboxRoll(runs: try RunFolders.open()).entry(id)
        guard entry.isOwned else {
            throw DrillError(
                "\(id) is not a kept sandbox", lastSeen: "the process that owns it has died",
                next: "run `drillctl reap`")
        }
        guard entry.isKept else {
            throw DrillError(
                "\(id) is not a kept sandbox", lastSeen: entry.record.map { "it is busy: \($0.purpose)" },
                next: entry.isLab ? "end it with `drillctl down`" : "see `drillctl list`")
        }
        try FileManager.default.removeItem(atPath: entry.holdFile)
        print("\(id) is released" + (entry.keptLab == nil ? "; its run continues" : ", and ends"))
    }
}
