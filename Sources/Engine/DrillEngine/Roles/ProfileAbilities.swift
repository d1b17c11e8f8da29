package import DrillManifest
package import Machines
package import Runbooks

/// What the engine needs to know of a profile's manifest.
package struct ProfileAbilities: Sendable {
    /// The hosts outside the sandbox that the lab may reach during a drill; a name may have wildcards.
    package var hostsDuringDrills: [String] = []
    /// The text of the manifest's `logins`, for a cache key; nil if it has none.
    package var logins: String?
    /// The stand-ins that every verdict lists together with those of `parity.yml`.
    package var standIns: [ParityManifest.Component] = []
    /// Returns the lab's hosts, variables and programs for the check of a runbook, and builds nothing.
    package var checked: @Sendable (Cache?) -> CheckedProfile = { _ in CheckedProfile() }
    /// Adds all inputs of a quiet run besides the checkpoint.
    ///
    /// The case is the one whose backup that run takes.
    package var addSurveyInputs: @Sendable (inout CacheKey, DrillCase?) throws -> Void = { _, _ in }

    package init() {}
}
