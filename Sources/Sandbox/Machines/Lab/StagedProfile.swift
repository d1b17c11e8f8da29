/// The lab of a manifest, which has services on its network and is saved at several stages of its build.
package protocol StagedProfile: LabProfile {
    /// Starts services such as a resolver in a new sandbox, which has no machine yet.
    func serve(at site: Site) async throws -> any SiteService

    /// One digest for each step after which the lab is saved; it covers all inputs of the steps up to that one.
    func savedSteps() throws -> [String]
    /// Runs step `number` on machines that have had the earlier steps; `savedSteps().count` runs all that remains.
    func provision(_ sandbox: Sandbox, step number: Int, progress: BringUp) async throws

    /// The digest of all that decides what is deployed on a shared checkpoint; nil if the checkpoint is the lab's own.
    func deployedInputs() throws -> String?
    /// Deploys what ``deployedInputs()`` covers, so that ``LabProfile/handOver(_:)`` later applies only the differences.
    func deployToSave(_ sandbox: Sandbox) async throws
}

extension StagedProfile {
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
