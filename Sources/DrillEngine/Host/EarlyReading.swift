import Machines
import Surveys

/// A survey of a spare sandbox, taken while it waited, so that its case can begin with the fault at once.
struct EarlyReading: Sendable {
    let taken = ContinuousClock.now
    let survey: LabSurvey
    private let inputs: String

    /// Nil for a lab that is not surveyed.
    init?(of sandbox: Sandbox, profile: any Profile) async throws {
        guard let system = try profile.system(in: sandbox) as? any SurveyedSystem else { return nil }
        inputs = try Self.inputs(of: profile)
        survey = try await system.settledSurvey()
    }

    /// Whether a case would read the same now; the manifest may have been saved since.
    func holds(for profile: any Profile) -> Bool {
        (try? Self.inputs(of: profile)) == inputs
    }

    private static func inputs(of profile: any Profile) throws -> String {
        var key = CacheKey()
        try (profile as? any SurveyedProfile)?.addSurveyInputs(to: &key, withBackupOf: nil)
        return key.digest
    }
}
