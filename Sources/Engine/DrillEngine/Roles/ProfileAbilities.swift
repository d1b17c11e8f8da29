package import DrillManifest
package import Machines
package import Runbooks

/// What a profile can do beyond ``Profile``, whose requirements are released.
///
/// The defaults are those of a user's own type.
package struct ProfileAbilities: Sendable {
    /// Whether its lab has surveys and quiet runs.
    package var isSurveyed = false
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

/// A profile of this package.
package protocol OwnProfile: Profile {
    var ownAbilities: ProfileAbilities { get }
}

extension Profile {
    package var abilities: ProfileAbilities { (self as? any OwnProfile)?.ownAbilities ?? ProfileAbilities() }
}
