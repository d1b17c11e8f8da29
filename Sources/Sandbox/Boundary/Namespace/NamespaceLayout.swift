/// One file or folder of the host seen inside a namespace.
@_documentation(visibility: internal) public struct Mount: Sendable, Hashable {
    /// The absolute path on the host.
    public var source: String
    /// The absolute path inside.
    public var target: String
    /// Whether processes inside may change it.
    public var writable: Bool

    /// Shows `source` of the host at `target`, read-only unless said otherwise.
    public init(source: String, target: String, writable: Bool = false) {
        self.source = source
        self.target = target
        self.writable = writable
    }

    var arguments: [String] { [writable ? "--bind" : "--ro-bind", source, target] }
}

/// What one sandbox's namespace holds.
@_documentation(visibility: internal) public struct NamespaceLayout: Sendable {
    /// The sandbox's id, such as `s-4f2a`; it stands in the argument list of the namespace's first process.
    public var id: String
    /// The host's files and folders that are seen inside, besides `/usr`.
    public var mounts: [Mount]
    /// Names and their IPv4 addresses: all that `/etc/hosts` inside knows besides localhost.
    public var hosts: [String: String]
    /// A `sh -eu` script that runs as root inside, before any command.
    ///
    /// It sets up the network links. If it exits with a non-zero status, `Namespace.open` fails with what it last said.
    public var startup: String
    /// A folder of the host for the namespace's log and its generated `/etc`; created with mode 0700.
    public var statusFolder: String
    /// Prod's addresses; no name in `hosts` may lead to one of them.
    public var prod: ProdAddresses
    /// The isolation rules that apply: all of them, except in the hostile suite.
    package var wall = Wall.whole
    /// The user and group ids for container machines; nil if the sandbox has no such machines.
    ///
    /// The ids exist in a user namespace around the sandbox's own, so no process in the sandbox can switch to one.
    package var machineIDs: SubordinateIDs?
    /// Whether names that are not in `hosts` go to DNS, which means the resolver on the sandbox's loopback.
    package var asksResolver = false

    /// Describes a namespace; nothing is made before `Namespace.open`.
    public init(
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
