package import DrillManifest

/// A profile that brings stand-ins by itself, which every verdict names beside those of `parity.yml`.
package protocol StandInProfile: Profile {
    var builtInStandIns: [ParityManifest.Component] { get }
}
