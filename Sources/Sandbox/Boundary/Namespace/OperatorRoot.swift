/// The private root file system of the operator's shell.
///
/// It has a read-only `/usr`, a generated `/etc`, an empty `/tmp`, the operator's home and the mounts named here. Nothing
/// else of the host or the sandbox is visible in it.
package struct OperatorRoot: Sendable {
    /// The host's folder that is `/home/operator`, writable.
    package var home: String
    /// Further mounts, such as the tools at `/tools` and the lab's CA at `/etc/ssl/lab-ca.pem`.
    package var mounts: [Mount]
    /// Variables on top of `CleanEnvironment`.
    ///
    /// They become part of an argument list, which other users of the host can read. So a secret belongs in a file of
    /// the operator's home (`~/.vault-token`), never here.
    package var environment: [String: String]

    /// Describes the operator's root; names are resolved by the namespace's own `hosts`.
    package init(home: String, mounts: [Mount] = [], environment: [String: String] = [:]) {
        self.home = home
        self.mounts = mounts
        self.environment = environment
    }
}
