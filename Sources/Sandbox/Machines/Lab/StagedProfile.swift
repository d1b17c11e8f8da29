/// The lab of a manifest, which has services on its network and is saved at several stages of its build.
package protocol StagedProfile: LabProfile {
    /// Starts services such as a resolver in a new sandbox, which has no machine yet.
    func serve(at site: Site) async throws -> any SiteService

    /// For each step after which the lab is saved, the digest of all that the steps up to this one can read.
    func savedSteps() throws -> [String]
    /// Runs one of those steps on machines that have had the ones before it; the number after the last is all the rest.
    func provision(_ sandbox: Sandbox, step number: Int, progress: BringUp) async throws

    /// The digest of all that decides what is deployed on a shared checkpoint; nil if the checkpoint is the lab's own.
    func deployedInputs() throws -> String?
    /// Deploys just that, so that ``LabProfile/handOver(_:)`` later has to do only the differences.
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

/// What runs for the machines of one sandbox; it also ends with the sandbox if nobody stops it.
package protocol SiteService: Sendable {
    /// Ends it, and waits until it no longer uses the sandbox's folder.
    func stop() async
}
