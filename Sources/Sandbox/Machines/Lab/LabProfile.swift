/// Turns plain machines into a lab.
///
/// `Machines` makes the computers. A profile configures them, starts their services and knows when they are healthy.
package protocol LabProfile: Sendable {
    /// The machines to make.
    var plan: LabPlan { get }

    /// The files and folders that configure the machines, by name; if one changes, a new checkpoint is built.
    var provisioningInputs: [String: String] { get }

    /// Whatever else configures the machines, as text; if it changes, a new checkpoint is built.
    var provisioningSettings: String { get }

    /// Configures blank machines as prod is configured: by the profile's Ansible plays.
    func provision(_ sandbox: Sandbox, progress: BringUp) async throws

    /// Brings the services back after a cold boot: what an operator does after switching a lab on.
    func awaken(_ sandbox: Sandbox, progress: BringUp) async throws

    /// Gives the services the keys that expire too soon to be kept in a checkpoint.
    ///
    /// This happens after every restore, with or without memory, once the machines' clocks are right, and never before
    /// a checkpoint is taken. It returns once the services use what they were given.
    func handOver(_ sandbox: Sandbox) async throws

    /// Waits until every service answers as it should, except those that wait for ``handOver(_:)``.
    ///
    /// - Throws: an error that names the service and what was last seen of it.
    func verifyHealthy(_ sandbox: Sandbox, deadline: Duration) async throws
}

extension LabProfile {
    /// Empty by default: only files configure the machines.
    package var provisioningSettings: String { "" }
}
