package import Machines

/// One health check of a lab, such as whether its nodes are Ready.
package protocol Probe: Sendable {
    /// A few words that say what the probe checks, and from where.
    var summary: String { get }
    /// The pause between two checks while the engine waits for the probe to succeed.
    var interval: Duration { get }

    /// Checks once, and returns what was seen.
    ///
    /// - Throws: An error that says what was seen instead.
    func check(in testbed: Testbed) async throws -> String
}

extension Probe {
    /// By default, the pause is short enough not to delay a case, and long enough to leave the CPU to the lab.
    package var interval: Duration { .milliseconds(300) }
}

/// One step that turns blank machines into a lab, such as a playbook.
package protocol Provisioner: Sendable {
    /// A short description of the step, for progress messages.
    var summary: String { get }

    /// Configures the machines.
    func provision(_ testbed: Testbed, progress: BringUp) async throws
}
