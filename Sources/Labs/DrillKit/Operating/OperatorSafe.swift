import Boundary
import Foundation
import Machines

/// The operator's own part of a sandbox's safe.
///
/// It holds the lab's authority, the keys and passwords that his plays give to machines, and the host keys that he
/// knows. It has no share and no root token: those belong to other people, and no play that he runs needs them.
///
/// It is a copy, so that nothing he changes affects the safe that the harness relies on.
struct OperatorSafe {
    /// Its folder on the host.
    let folder: String
    /// Where he and his plays find it.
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
        // Filled before the operator can see it, because from then on he could leave links in it.
        let fresh = "\(folder).new"
        try? files.removeItem(atPath: fresh)
        try HostFiles.makePrivateFolder(fresh)
        for name in Self.contents {
            try files.copyItem(atPath: "\(sandbox.safe)/\(name)", toPath: "\(fresh)/\(name)")
        }
        try files.moveItem(atPath: fresh, toPath: folder)
    }

    /// The host keys that he knows.
    var knownHosts: KnownHosts { KnownHosts(in: folder) }
}
