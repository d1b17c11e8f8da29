import Boundary
import DrillLab
import Foundation
import Machines

/// Implements `KEEP=1`: the lab of a case that did not pass keeps running until the user releases it.
enum Hold {
    /// The longest time that a sandbox is kept, which is enough for a working day.
    private static let longestHold = Duration.seconds(12 * 3600)

    /// Prints how to enter and release the sandbox, and waits until the user releases it.
    static func keep(_ system: any RunningLab, because reason: String) async {
        let sandbox = system.sandbox
        // `drillctl release` removes this file.
        let holdFile = "\(sandbox.folder)/hold"
        guard FileManager.default.createFile(atPath: holdFile, contents: nil) else { return }
        do {
            try WayIn.leave(to: system)
        } catch {
            Reporter.shared.tell("sandbox \(sandbox.id) cannot be entered: \(error)")
        }
        printInstructions(forSandbox: sandbox.id, reason: reason)
        await waitForRelease(ofSandbox: sandbox.id, holdFile: holdFile)
    }

    private static func waitForRelease(ofSandbox id: String, holdFile: String) async {
        _ = try? await eventually("\(id) is released", within: longestHold, every: .milliseconds(500)) {
            FileManager.default.fileExists(atPath: holdFile) ? nil : ()
        }
    }

    private static func printInstructions(forSandbox id: String, reason: String) {
        // The user must call `drillctl` by its path. `swift run drillctl` would wait for `swift test` to end.
        let drillctl = HostFiles.built("drillctl")
        let lines = [
            "held: \(reason)",
            "  get in:   \(drillctl) shell --sandbox \(id)      (or ssh MACHINE --sandbox \(id))",
            "  release:  \(drillctl) release \(id)      (or Ctrl-C)",
        ]
        for line in lines { Reporter.shared.tell(line) }
    }
}
