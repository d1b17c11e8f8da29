import DrillLab
import Evidence
import Machines
import Surveys

/// What is read of a spare sandbox while it waits for a case, which then begins sooner.
struct EarlyReading: Codable, Sendable {
    let taken: ContinuousClock.Instant
    let survey: LabSurvey
    let isolation: [BoundaryCheck]
    /// A digest of the profile's settings that decide what a survey reads.
    private let inputs: String

    /// - Parameter earlier: The last reading of the same sandbox, whose proof of the isolation still holds.
    /// - Throws: An error if the sandbox is not isolated, or not healthy.
    init(of sandbox: Sandbox, profile: Profile, after earlier: EarlyReading?) async throws {
        let system = try profile.system(in: sandbox)
        var checks = earlier?.isolation ?? []
        if earlier == nil {
            try await Inspection(profile: profile, system: system).proveIsolation { checks = $0 }
        }
        isolation = checks
        inputs = try Self.inputs(of: profile)
        taken = .now
        survey = try await system.settledSurvey()
    }

    /// Whether the survey can be a case's first one; the user may have edited the manifest since.
    ///
    /// A change gets a new survey. An older one would need a longer quiet run, which could excuse more than a new lab's.
    func isValid(for profile: Profile) -> Bool {
        !profile.isBaseOfChange && (try? Self.inputs(of: profile)) == inputs
    }

    private static func inputs(of profile: Profile) throws -> String {
        var key = CacheKey()
        try profile.addSurveyInputs(to: &key, withBackupOf: nil)
        return key.digest
    }
}
