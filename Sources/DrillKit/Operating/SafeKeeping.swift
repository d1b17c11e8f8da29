import Boundary
import DrillComponents
import Foundation

/// The files of a safe: which secrets are in them, and whether others could read them.
public struct SafeKeeping: Sendable {
    /// The safe's folder.
    public let folder: String

    /// The safe in a folder.
    public init(folder: String) { self.folder = folder }

    /// Everything in it that is secret, by name: what ``Safe`` hands out, and the private keys.
    ///
    /// - Throws: ``DrillError`` or `BoundaryError` when it lacks a secret or one cannot be read.
    public func secrets() throws -> [String: String] {
        let store = SecretStore(folder: folder)
        guard !store.isOfAManifest, try names().contains("shares.json") else { return try store.secrets() }
        var secrets = try Safe(folder: folder).secrets
        for name in try names() where name.hasSuffix(".key") || name.hasSuffix("_ed25519") {
            secrets[name.replacing("/", with: "-")] = try SharedPath("\(folder)/\(name)").text()
        }
        return secrets
    }

    /// What others could read in it, in words; empty if files have mode 0600 and folders 0700, or if the safe is gone.
    ///
    /// - Throws: ``DrillError`` when the folder cannot be listed.
    public func problems() throws -> [String] {
        // Certificates and public keys are not secret.
        let guarded = try names().filter { !$0.hasSuffix(".pem") && !$0.hasSuffix(".pub") }
        return ([folder] + guarded.map { "\(folder)/\($0)" }).compactMap(Self.problem)
    }

    private func names() throws -> [String] {
        guard let names = FileManager.default.enumerator(atPath: folder) else {
            guard FileManager.default.fileExists(atPath: folder) else { return [] }
            throw DrillError("the secret store \(folder) cannot be listed")
        }
        return names.compactMap { $0 as? String }.sorted()
    }

    private static func problem(_ path: String) -> String? {
        var status = stat()
        guard lstat(path, &status) == 0 else {
            // A sandbox that ends meanwhile removes its safe.
            return errno == ENOENT ? nil : "\(path): cannot be inspected"
        }
        guard status.st_uid == geteuid() else { return "\(path): belongs to user \(status.st_uid)" }
        let mode = String(status.st_mode & 0o777, radix: 8)
        switch status.st_mode & S_IFMT {
        case S_IFDIR:
            return status.st_mode & 0o077 == 0 ? nil : "\(path): has mode \(mode); chmod 700 it"
        case S_IFREG:
            return status.st_mode & 0o177 == 0 ? nil : "\(path): has mode \(mode); chmod 600 it"
        default: return "\(path): is neither a file nor a folder"
        }
    }
}
