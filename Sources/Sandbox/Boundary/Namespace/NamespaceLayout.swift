/// One file or folder of the host seen inside a namespace.
package struct Mount: Sendable, Hashable {
    /// The absolute path on the host.
    package var source: String
    /// The absolute path inside.
    package var target: String
    /// Whether processes inside may change it.
    package var writable: Bool

    /// Shows `source` of the host at `target`, read-only unless said otherwise.
    package init(source: String, target: String, writable: Bool = false) {
        self.source = source
        self.target = target
        self.writable = writable
    }

    var arguments: [String] { [writable ? "--bind" : "--ro-bind", source, target] }
}

/// What one sandbox's namespace holds.
package struct NamespaceLayout: Sendable {
    /// The sandbox's id, such as `s-4f2a`; it stands in the argument list of the namespace's first process.
    package var id: String
    /// The host's files and folders that are seen inside, besides `/usr`.
    package var mounts: [Mount]
    /// Names and their IPv4 addresses: all that `/etc/hosts` inside knows besides localhost.
    package var hosts: [String: String]
    /// A `sh -eu` script that runs as root inside, before any command.
    ///
    /// It sets up the network links. If it exits with a non-zero status, `Namespace.open` fails with what it last said.
    package var startup: String
    /// A folder of the host for the namespace's log and its generated `/etc`; created with mode 0700.
    package var statusFolder: String
    /// Prod's addresses; no name in `hosts` may lead to one of them.
    package var prod: ProdAddresses
    /// The isolation rules that apply: all of them, except in the hostile suite.
    package var wall = Wall.whole
    /// The user and group ids for container machines; nil if the sandbox has no such machines.
    ///
    /// The ids exist in a user namespace around the sandbox's own, so no process in the sandbox can switch to one.
    package var machineIDs: SubordinateIDs?
    /// Whether names that are not in `hosts` go to DNS, which means the resolver on the sandbox's loopback.
    package var asksResolver = false

    /// Describes a namespace; nothing is made before `Namespace.open`.
    package init(
        id: String, mounts: [Mount] = [], hosts: [String: String] = [:],
        startup: String = "ip link set lo up", statusFolder: String, prod: ProdAddresses = .lab
    ) {
        self.id = id
        self.mounts = mounts
        self.hosts = hosts
        self.startup = startup
        self.statusFolder = statusFolder
        self.prod = prod
    }
}
