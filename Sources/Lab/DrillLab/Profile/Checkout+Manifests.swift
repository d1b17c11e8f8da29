package import DrillManifest

extension Checkout {
    /// The profile of this name.
    ///
    /// - Parameter settings: They may name a runbook to drill in place of the profile's own.
    /// - Throws: `DrillError` if there is no such profile, `YAMLError` for a mistake in its manifest.
    package func profile(named name: String, as settings: Settings = .current) throws
        -> Profile
    {
        let folder = try folder(ofProfile: name)
        let file = "\(folder)/\(ProfileManifest.fileName)"
        do {
            return try Profile(
                name: name, manifest: ProfileManifest(folder: folder, name: relativePath(of: file)),
                collections: ansibleCollections, otherRunbook: settings.runbook)
        } catch  where Snapshot.contains(path) {
            // The original has the better message: a file that git ignores is simply missing here.
            _ = try Checkout(path: Snapshot.original(of: path)).profile(named: name, as: settings)
            throw error
        }
    }
}
