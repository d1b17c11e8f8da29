package import DrillEngine
package import DrillManifest
import Foundation

extension Checkout {
    /// The profile that a folder's manifest describes; nil if it has none.
    ///
    /// - Parameter settings: They may name a runbook to drill in place of the profile's own.
    /// - Throws: `DrillError` if there is no such profile, `YAMLError` for a mistake in its manifest.
    package func manifestProfile(named name: String, as settings: Settings = .current) throws
        -> ManifestProfile?
    {
        let folder = try folder(ofProfile: name)
        let file = "\(folder)/\(ProfileManifest.fileName)"
        guard FileManager.default.fileExists(atPath: file) else { return nil }
        return try ManifestProfile(
            name: name, manifest: ProfileManifest(folder: folder, name: relativePath(of: file)),
            collections: ansibleCollections, otherRunbook: settings.runbook)
    }
}

extension DrillEnvironment {
    /// Its profile, if a manifest describes that.
    package var manifestProfile: ManifestProfile? { profile as? ManifestProfile }

    /// Its profile, for a command that applies changes.
    ///
    /// - Throws: `DrillError` if that has no manifest.
    package func profileForChanges() throws -> ManifestProfile {
        guard let manifestProfile else {
            guard checkout.kind != .installation else {
                throw DrillError(
                    "this folder belongs to no project",
                    lastSeen:
                        "it has neither drills/NAME/\(ProfileManifest.fileName) nor \(ProjectLink.file)",
                    next: ProjectLink.adviceWithoutProject)
            }
            throw DrillError(
                "profile \(profile.name) has no profile.yml, which says how a change is applied",
                next: "choose another with --profile")
        }
        return manifestProfile
    }
}
