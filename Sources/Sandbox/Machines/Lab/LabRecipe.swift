/// Turns plain machines into a lab.
///
/// `Machines` makes the computers. A recipe configures them, starts their services and knows when they are healthy.
package protocol LabRecipe: Sendable {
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

    /// Starts services such as a resolver in a new sandbox, which has no machine yet.
    func serve(at site: Site) async throws -> (any SiteService)?

    /// One digest for each step after which the lab is saved; it covers all inputs of the steps up to that one.
    func savedSteps() throws -> [String]
    /// Runs step `number` on machines that have had the earlier steps; `savedSteps().count` runs all that remains.
    func provision(_ sandbox: Sandbox, step number: Int, progress: BringUp) async throws

    /// The digest of all that decides what is deployed on a shared checkpoint; nil if the checkpoint is the lab's own.
    func deployedInputs() throws -> String?
    /// Deploys what ``deployedInputs()`` covers, so that ``handOver(_:)`` later applies only the differences.
    func deployToSave(_ sandbox: Sandbox) async throws
}

extension LabRecipe {
    /// Empty by default: only files configure the machines.
    package var provisioningSettings: String { "" }
    package func serve(at site: Site) async throws -> (any SiteService)? { nil }
    package func savedSteps() throws -> [String] { [] }
    package func deployedInputs() throws -> String? { nil }
    package func deployToSave(_ sandbox: Sandbox) async throws {}

    package func provision(_ sandbox: Sandbox, step number: Int, progress: BringUp) async throws {
        try await provision(sandbox, progress: progress)
    }
}

/// A service for one sandbox's machines, such as a resolver; it ends with the sandbox if nobody stops it.
package protocol SiteService: Sendable {
    /// Ends it, and waits until it no longer uses the sandbox's folder.
    func stop() async
}
