import Boundary
import Foundation
import Machines

/// The operator's own part of a sandbox's safe.
///
/// It holds the lab's CA, the keys and passwords that the plays give to machines, and the known host keys. It has no unseal
/// share and no root token: those belong to other people, and none of the operator's plays needs them.
///
/// It is a copy, so that the operator's changes cannot affect the safe that the harness relies on.
struct OperatorSafe {
    /// Its folder on the host.
    let folder: String
    /// The path at which the operator and the plays see it.
    static let inside = "/safe"

    private static let contents = [
        "ca.pem", "ca.key", "tls", "passwords", "operator_ed25519", "operator_ed25519.pub",
        "postgres_ed25519", "postgres_ed25519.pub", "offsite_ed25519", "offsite_ed25519.pub", "known_hosts",
        "canary_role_id",
    ]

    /// The operator's safe of a sandbox, laid out the first time.
    init(_ sandbox: Sandbox) throws {
        folder = "\(sandbox.folder)/operator-safe"
        let files = FileManager.default
        guard !files.fileExists(atPath: folder) else { return }
        // Fill the folder before the operator can see it, because the operator could put symbolic links into it.
        let fresh = "\(folder).new"
        try? files.removeItem(atPath: fresh)
        try HostFiles.makePrivateFolder(fresh)
        for name in Self.contents {
            try files.copyItem(atPath: "\(sandbox.safe)/\(name)", toPath: "\(fresh)/\(name)")
        }
        try files.moveItem(atPath: fresh, toPath: folder)
    }

    /// The host keys that the operator knows.
    var knownHosts: KnownHosts { KnownHosts(in: folder) }
}
