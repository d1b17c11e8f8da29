package import StrictYAML

extension ProfileManifest {
    /// The real system, which no sandbox may reach.
    package struct Production: Sendable {
        /// Its networks, as nodes so that a bad one is reported by its line.
        package let networks: [YAMLNode]
        /// Its host names; `*` stands for any part.
        package let names: [String]
        /// How often it takes its backups.
        package let backupEvery: Duration?
        /// The gaps in the backups that fail no game day, each as a pattern of its line, with the reason.
        package let acceptedGaps: [(entry: String, reason: String)]
        /// Production's Ansible inventory, relative to the profile's files; `drillctl init` derives the sandbox's from it.
        package let inventory: String?

        init(_ node: YAMLNode) throws {
            let keys = try node.mapping(keys: [
                "networks", "names", "backupEvery", "acceptedGaps", "inventory",
            ])
            networks = try keys.require("networks").oneOrMany()
            names = try keys["names"]?.oneOrMany().map { try $0.string() } ?? []
            backupEvery = try keys["backupEvery"]?.duration()
            acceptedGaps = try (keys["acceptedGaps"]?.entries() ?? []).map {
                (
                    $0.key,
                    try $0.value.string(
                        matching: /(?s).*\S.*/, "the reason why production can live with this gap")
                )
            }
            inventory = try keys["inventory"]?.string()
        }
    }

    /// One machine.
    package struct MachineEntry: Sendable {
        /// Its host name.
        package let name: String
        /// Further names of the machine; `*.example.org` stands for all names below `example.org`.
        package let aliases: [String]
        /// The production addresses that are replaced by this machine's address in the files that a sandbox gets.
        package let replaces: [String]
        /// The number of processors that the machine has as a VM.
        package let cpus: Int
        /// Its memory in mebibytes.
        package let memoryMB: Int
        /// Its further disks.
        package let disks: [Disk]

        static func all(in node: YAMLNode) throws -> [MachineEntry] {
            let entries = try node.entries()
            guard (1...64).contains(entries.count) else { throw node.error("name 1 to 64 machines") }
            var taken = Set(entries.map(\.key))
            return try entries.map { entry in
                // A machine's name is also that of its network interface, which has 15 characters at most.
                let name = try entry.keyNode.string(
                    matching: /(?!all$)[a-z][a-z0-9-]{0,14}/,
                    "a host name of at most 15 lowercase letters, digits and hyphens, and not `all`")
                let keys = try entry.value.mapping(keys: ["aliases", "cpus", "memory", "disks", "replaces"])
                let aliases = try (keys["aliases"]?.oneOrMany() ?? []).map { node in
                    let alias = try node.string(
                        matching: /(?:\*\.)?[A-Za-z0-9][A-Za-z0-9.-]*/, "a host name, or `*.` and a domain")
                    guard taken.insert(alias).inserted else {
                        throw node.error("`\(alias)` is taken already")
                    }
                    return alias
                }
                return try MachineEntry(
                    name: name, aliases: aliases,
                    replaces: (keys["replaces"]?.oneOrMany() ?? []).map {
                        try $0.string(matching: /[0-9]+(?:\.[0-9]+){3}(?::[0-9]+)?/, "an IPv4 address")
                    }, cpus: keys["cpus"]?.int(in: 1...64) ?? 1,
                    memoryMB: keys["memory"]?.mebibytes() ?? 1024,
                    disks: keys["disks"]?.oneOrMany().map(Disk.init) ?? [])
            }
        }
    }

    /// A blank disk of a machine, for its plays to partition and format.
    package struct Disk: Sendable {
        /// Its path, such as `/dev/sdb`.
        package let device: String
        /// Its size in mebibytes.
        package let sizeMB: Int

        init(_ node: YAMLNode) throws {
            let keys = try node.mapping(keys: ["device", "size"])
            device = try keys.require("device").string(
                matching: /\/dev\/(?!vda$|loop)[a-z][a-z0-9]*/, "a device such as /dev/sdb, and not /dev/vda")
            sizeMB = try keys.require("size").mebibytes()
        }
    }

    /// What every machine starts from.
    package struct Image: Sendable {
        /// The Debian release.
        package var debian = "bookworm"
        /// The user as whom the operator logs in by SSH, and who has sudo.
        package var user = "pi"
        /// Further users with the same key and rights, as whom an inventory logs in.
        package var furtherUsers: [String] = []
        /// All users who can log in.
        package var users: [String] { [user] + furtherUsers }
        /// Debian's packages, beyond those that every machine has.
        package var packages: [String] = []
        /// Debian's packages that apt finds in the sandbox, and that only a play or a runbook installs.
        package var offers: [String] = []
        /// The size of a VM's disk in mebibytes.
        package var diskMB = 8192

        init() {}

        init(_ node: YAMLNode) throws {
            let keys = try node.mapping(keys: ["debian", "user", "packages", "offers", "disk"])
            debian = try keys["debian"]?.string(matching: /[a-z]+/, "a release such as bookworm") ?? debian
            if let node = keys["user"] {
                let users = try node.oneOrMany().map {
                    try $0.string(matching: /[a-z_][a-z0-9_-]*/, "a user name")
                }
                guard let first = users.first else { throw node.error("name at least one user") }
                user = first
                furtherUsers = Set(users).subtracting([first]).sorted()
            }
            packages = try Self.packages(in: keys["packages"])
            offers = try Self.packages(in: keys["offers"])
            diskMB = try keys["disk"]?.mebibytes() ?? diskMB
        }

        private static func packages(in node: YAMLNode?) throws -> [String] {
            try (node?.list() ?? []).map {
                try $0.string(matching: /[a-z0-9][a-z0-9+.-]+/, "the name of a Debian package")
            }
        }
    }

    /// A package of conda-forge.
    package struct Tool: Sendable {
        /// Who gets a tool.
        package enum User: String, Sendable, CaseIterable {
            /// Every machine, in `/usr/local/bin`.
            case machines
            /// The operator, in `/tools`.
            case `operator`
        }

        /// The package's name.
        package let name: String
        /// Its exact version.
        package let version: String
        /// Who gets it.
        package let users: Set<User>
        /// Whether the tool is only for the gate `Plan`, so that drills still run if it cannot be downloaded.
        package let isForPlans: Bool
        /// The programs to take from it; nil for all.
        package let programs: [String]?
        /// Where it comes from on arm64, if not from conda-forge.
        package let arm64: Release?
        /// The packages that the tool needs, as `NAME=VERSION`; with any, machines get the whole tool in `/opt/NAME`.
        package let libraries: [String]
        /// Where it is named, for errors.
        package let node: YAMLNode

        package init(_ node: YAMLNode) throws {
            let keys = try node.mapping(keys: ["conda", "for", "programs", "arm64", "libraries"])
            func package(_ node: YAMLNode) throws -> String {
                try node.string(matching: /[a-z0-9][a-z0-9_.-]*=[0-9][0-9A-Za-z_.]*/, "NAME=VERSION")
            }
            let parts = try package(keys.require("conda")).split(separator: "=")
            name = String(parts[0])
            version = String(parts[1])
            libraries = try keys["libraries"]?.oneOrMany().map(package) ?? []
            if !libraries.isEmpty, let other = keys["for"] ?? keys["programs"] ?? keys["arm64"] {
                throw other.error(
                    "remove this key: machines get all of a tool with `libraries`, in /opt/\(name)")
            }
            let named = keys["for"]?.oneOrMany()
            isForPlans = try named?.map { try $0.string() } == ["Plan"]
            let chosen = try isForPlans ? [.operator] : named?.map { try $0.choice("user", of: User.self) }
            users = Set(chosen ?? (libraries.isEmpty ? User.allCases : [.machines]))
            programs = try keys["programs"]?.oneOrMany().map { try $0.string() }
            arm64 = try keys["arm64"].map { [version, names = programs ?? [name]] in
                try Release($0, version: version, programs: names)
            }
            self.node = node
        }
    }

    /// The operator's side of the sandbox.
    package struct OperatorSide: Sendable {
        /// The environment variables of every command of the operator.
        package var environment: [String: String] = [:]
        /// The lab's certificate authority, inside the sandbox.
        package var authority: String?
        /// The file of manual steps, relative to the profile's folder.
        package var manualSteps: String?
        /// What `drillctl forward` offers unless told otherwise, each as `HOST:PORT` or `LOCAL:HOST:PORT`.
        package var forwards: [String] = []

        init() {}

        init(_ node: YAMLNode, files: ProfileFiles) throws {
            let keys = try node.mapping(keys: ["env", "ca", "manualSteps", "forward"])
            for entry in try keys["env"]?.entries() ?? [] {
                let name = try entry.keyNode.string(matching: /[A-Za-z_][A-Za-z0-9_]*/, "a variable's name")
                environment[name] = try entry.value.string()
            }
            authority = try keys["ca"]?.string()
            manualSteps = try keys["manualSteps"].map(files.path)
            forwards = try (keys["forward"]?.oneOrMany() ?? []).map {
                try $0.string(matching: /(?:[0-9]+:)?[A-Za-z0-9][A-Za-z0-9.-]*:[0-9]+/, "HOST:PORT")
            }
        }
    }
}
