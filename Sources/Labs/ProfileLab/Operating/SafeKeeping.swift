import Boundary
import Provisioning

/// The files of a safe: which secrets are in them, and whether others could read them.
package struct SafeKeeping: Sendable {
    /// The safe's folder.
    package let folder: String

    /// The safe in a folder.
    package init(folder: String) { self.folder = folder }

    /// Everything in it that is secret, by name: what ``Safe`` hands out, and the private keys.
    ///
    /// - Throws: ``DrillError`` or `BoundaryError` when it lacks a secret or one cannot be read.
    package func secrets() throws -> [String: String] {
        let store = SecretStore(folder: folder)
        guard !store.isOfAManifest, try store.names().contains("shares.json") else {
            return try store.secrets()
        }
        var secrets = try Safe(folder: folder).secrets
        for name in try store.names() where name.hasSuffix(".key") || name.hasSuffix("_ed25519") {
            secrets[name.replacing("/", with: "-")] = try SharedPath("\(folder)/\(name)").text()
        }
        return secrets
    }

    /// What others could read in it, in words; empty if files have mode 0600 and folders 0700, or if the safe is gone.
    ///
    /// - Throws: ``DrillError`` when the folder cannot be listed.
    package func problems() throws -> [String] { try SecretStore(folder: folder).problems() }
}
