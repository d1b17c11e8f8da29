import Boundary
import Foundation
import Machines

/// `KEEP=1`: a lab whose drill did not pass is held as it is, until somebody releases it.
enum Hold {
    /// Holds the sandbox, and prints how to get in and how to release it.
    static func keep(_ system: any SystemUnderTest, because reason: String) async {
        let sandbox = system.sandbox
        let mark = "\(sandbox.folder)/hold"
        guard FileManager.default.createFile(atPath: mark, contents: nil) else { return }
        do {
            try WayIn.leave(to: system)
        } catch {
            Reporter.shared.tell("sandbox \(sandbox.id) cannot be entered: \(error)")
        }
        // The program's own path is shown, because `swift run` would wait until the tests have ended.
        let id = sandbox.id
        let drillctl = HostFiles.built("drillctl")
        for line in [
            "held: \(reason)",
            "  get in:   \(drillctl) shell --sandbox \(id)      (or ssh MACHINE --sandbox \(id))",
            "  release:  \(drillctl) release \(id)      (or Ctrl-C)",
        ] {
            Reporter.shared.tell(line)
        }
        // Long enough for a person's working day.
        _ = try? await eventually("\(id) is released", within: .seconds(12 * 3600), every: .milliseconds(500))
        {
            FileManager.default.fileExists(atPath: mark) ? nil : ()
        }
    }
}
