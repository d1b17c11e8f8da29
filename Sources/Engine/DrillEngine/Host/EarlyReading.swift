import DrillLab
import Machines
import Surveys

/// A survey of a spare sandbox, taken while that sandbox still waits for a case (see ``SpareSandbox``).
///
/// The case that gets the sandbox can use this survey as its first one, and so injects its fault sooner.
struct EarlyReading: Sendable {
    let taken = ContinuousClock.now
    let survey: LabSurvey
    /// A digest of the profile's settings that decide what a survey reads.
    private let inputs: String

    init(of sandbox: Sandbox, profile: Profile) async throws {
        let system = try profile.system(in: sandbox)
        inputs = try Self.inputs(of: profile)
        survey = try await system.settledSurvey()
    }

    /// Whether the survey settings are still the same; the user may have edited the manifest since the survey.
    func isValid(for profile: Profile) -> Bool {
        (try? Self.inputs(of: profile)) == inputs
    }

    private static func inputs(of profile: Profile) throws -> String {
        var key = CacheKey()
        try profile.addSurveyInputs(to: &key, withBackupOf: nil)
        return key.digest
    }
}
