import Boundary
import Foundation

/// A folder that only this user can access, because checkpoints and sandboxes hold keys and shares.
enum PrivateFolder {
    /// Opens the folder that an environment variable names, or a default one, and creates it if there is none.
    ///
    /// A folder that is a link or belongs to another user is refused. So is a named folder that others can access. The
    /// default one is closed to them instead: a setup script may have created it with a permissive umask.
    static func open(
        _ variable: String, in environment: [String: String], otherwise own: String
    ) throws -> String {
        // An empty variable counts as unset, as in a shell's `${NAME:-}`.
        let named = environment[variable].flatMap { $0.isEmpty ? nil : $0 }
        let path = named ?? own
        guard path.hasPrefix("/") else {
            throw MachineError(
                "\(variable)=\(path) is a relative path",
                next: "set \(variable) to an absolute path")
        }
        try HostFiles.makePrivateFolder(path)
        var status = stat()
        guard lstat(path, &status) == 0 else { throw MachineError.system("cannot inspect \(path)") }
        func refuse(_ seen: String, _ next: String) -> MachineError {
            MachineError("\(path) cannot be used for sandbox files", lastSeen: seen, next: next)
        }
        guard status.st_mode & S_IFMT == S_IFDIR else {
            throw refuse("it is a link or a file", "remove it, or set \(variable) to another folder")
        }
        guard status.st_uid == geteuid() else {
            throw refuse("user \(status.st_uid) owns it", "set \(variable) to a folder of your own")
        }
        if named == nil { chmod(path, 0o700) }
        guard named == nil || status.st_mode & 0o077 == 0 else {
            let mode = String(status.st_mode & 0o777, radix: 8)
            throw refuse("other users can access it (mode \(mode))", "chmod 700 \(path)")
        }
        // `SharedPath` follows no links, not even above this folder, so links such as macOS's /tmp are resolved here.
        return try withoutLinks(path)
    }
}
