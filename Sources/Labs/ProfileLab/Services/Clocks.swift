import Boundary
import Foundation
import Machines

/// The machines' clocks.
///
/// They have no battery, so a section that brings a machine back must also set its clock.
struct Clocks {
    private let sandbox: Sandbox
    /// How many seconds a clock may be off.
    ///
    /// A login to set it takes several seconds on a busy host, and nothing in the lab minds a minute.
    private static let tolerance = 60.0

    init(in sandbox: Sandbox) { self.sandbox = sandbox }

    /// Waits until each machine's clock shows the host's time; returns what was seen, in a line.
    func areRight(within deadline: Duration) async throws -> String {
        try await eventually("the clocks are right", within: deadline, every: .seconds(1)) {
            let off = try await sandbox.askEveryMachine { try await Self.secondsOff($0) }
            let wrong = off.filter { $0.value > Self.tolerance }.keys.sorted()
            guard wrong.isEmpty else {
                throw NotYet(wrong.map { "\($0) is \(Int(off[$0] ?? 0)) s off" }.joined(separator: ", "))
            }
            return "each shows the host's time"
        }
    }

    /// By how many seconds a machine's clock is off.
    ///
    /// Its answer is compared with the host's time just before and just after the question.
    private static func secondsOff(_ machine: any Machine) async throws -> Double {
        let asked = Date().timeIntervalSince1970
        let said = try await machine.mustRun(["date", "+%s"], failing: "it does not report the time")
        let answered = Date().timeIntervalSince1970
        guard let theirs = Double(said.trimmingCharacters(in: .whitespacesAndNewlines)) else {
            throw DrillError("\(machine.name): date did not print the time", lastSeen: said)
        }
        return max(asked - theirs, theirs - answered)
    }
}
