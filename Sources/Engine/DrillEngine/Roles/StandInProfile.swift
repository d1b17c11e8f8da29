package import DrillManifest

/// A profile with built-in stand-ins; every verdict lists them together with the stand-ins of `parity.yml`.
package protocol StandInProfile: Profile {
    var builtInStandIns: [ParityManifest.Component] { get }
}
