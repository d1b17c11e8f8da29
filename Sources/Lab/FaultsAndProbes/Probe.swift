import Machines
package import Provisioning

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
    /// Does the same, and returns words that a reader understands without the ``summary``.
    func sign(in testbed: Testbed) async throws -> String
}

extension Probe {
    /// By default, the pause is short enough not to delay a case, and long enough to leave the CPU to the lab.
    package var interval: Duration { .milliseconds(300) }

    package func sign(in testbed: Testbed) async throws -> String {
        "\(summary) sees: \(try await check(in: testbed))"
    }
}
