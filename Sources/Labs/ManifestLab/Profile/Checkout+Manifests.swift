package import DrillEngine
package import DrillManifest

extension Checkout {
    /// The profile of this name.
    ///
    /// - Parameter settings: They may name a runbook to drill in place of the profile's own.
    /// - Throws: `DrillError` if there is no such profile, `YAMLError` for a mistake in its manifest.
    package func profile(named name: String, as settings: Settings = .current) throws
        -> ManifestProfile
    {
        let folder = try folder(ofProfile: name)
        let file = "\(folder)/\(ProfileManifest.fileName)"
        return try ManifestProfile(
            name: name, manifest: ProfileManifest(folder: folder, name: relativePath(of: file)),
            collections: ansibleCollections, otherRunbook: settings.runbook)
    }
}

extension DrillEnvironment {
    /// Its profile, with all that the engine's ``Profile`` leaves out.
    package var manifestProfile: ManifestProfile {
        guard let profile = profile as? ManifestProfile else {
            preconditionFailure("every profile has a manifest")
        }
        return profile
    }

    /// Its profile, for a command that applies changes.
    ///
    /// - Throws: `DrillError` outside a project, where there are only the installed files.
    package func profileForChanges() throws -> ManifestProfile {
        guard checkout.kind != .installation else {
            throw DrillError(
                "this folder belongs to no project",
                lastSeen: "it has neither drills/NAME/\(ProfileManifest.fileName) nor \(ProjectLink.file)",
                next: ProjectLink.adviceWithoutProject)
        }
        return manifestProfile
    }
}
