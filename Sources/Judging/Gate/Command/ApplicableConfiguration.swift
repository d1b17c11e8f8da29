import Evidence

/// The gate configuration and the trusted keys with which a change is judged.
///
/// Normally both are read from the base, so that a change cannot loosen its own rules. The exception is a change that
/// needs a person's approval and has got it. Then both are read from the changed commit.
struct ApplicableConfiguration {
    let configuration: GateConfiguration
    /// The keys whose evidence counts.
    let keys: Set<PublicKey>
    let clones: LabRepositories.ClonesByProfile
    let areFilesApproved: Bool

    static func choose(for change: ProposedChange, areFilesApproved: Bool) throws -> ApplicableConfiguration {
        let project = change.lab.project
        let commit = areFilesApproved ? project.head : project.base
        let configuration = areFilesApproved ? change.configurationOfHead : change.configurationOfBase
        return ApplicableConfiguration(
            configuration: configuration, keys: try project.repository.trustedKeys(at: commit),
            clones: try change.lab.clones(of: configuration, at: commit), areFilesApproved: areFilesApproved)
    }
}
