package import Machines

/// One step that turns blank machines into a lab, such as a playbook.
package protocol Provisioner: Sendable {
    /// A short description of the step, for progress messages.
    var summary: String { get }

    /// Configures the machines.
    func provision(_ testbed: Testbed, progress: BringUp) async throws
}
