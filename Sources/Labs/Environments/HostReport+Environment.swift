package import HostDoctor
import ManifestLab
import ProfileLab

extension HostReport {
    /// Checks this host for one profile on one provider; it opens a namespace for a moment and changes nothing.
    package static func check(for environment: DrillEnvironment) async -> HostReport {
        guard let profile = environment.manifestProfile else {
            return await look(cache: environment.cache, runs: environment.runs)
        }
        return await check(for: profile, in: environment)
    }
}
