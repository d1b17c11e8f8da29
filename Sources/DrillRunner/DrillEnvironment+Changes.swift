package import DrillComponents
import DrillKit

extension DrillEnvironment {
    /// Its profile, for a command that applies changes.
    ///
    /// - Throws: `DrillError` if that has no manifest.
    package func profileForChanges() throws -> ManifestProfile {
        guard let described = profile as? ManifestProfile else {
            throw DrillError(
                "profile \(profile.name) has no profile.yml, which says how a change is applied",
                next: "choose another with --profile")
        }
        return described
    }
}
