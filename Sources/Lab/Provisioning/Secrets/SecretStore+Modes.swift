import Basics
import Foundation

extension SecretStore {
    /// What other users could read in the store; empty if files have mode 0600 and folders 0700, or the store is gone.
    package func problems() throws -> [String] {
        // Certificates and public keys are not secret.
        let guarded = try names().filter { !$0.hasSuffix(".pem") && !$0.hasSuffix(".pub") }
        return ([folder] + guarded.map { "\(folder)/\($0)" }).compactMap(Self.problem)
    }

    /// The relative paths of all files and folders in the store.
    package func names() throws -> [String] {
        guard let names = FileManager.default.enumerator(atPath: folder) else {
            guard FileManager.default.fileExists(atPath: folder) else { return [] }
            throw DrillError("the secret store \(folder) cannot be listed")
        }
        return names.compactMap { $0 as? String }.sorted()
    }

    private static func problem(_ path: String) -> String? {
        var status = stat()
        guard lstat(path, &status) == 0 else {
            // A sandbox that ends meanwhile removes its secret store.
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
