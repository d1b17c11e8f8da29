/// What the machines of a lab are made of: names, addresses, memory and disks.
///
/// A plan is data only. What runs on the machines is a profile's business (see ``LabRecipe``).
package struct LabPlan: Sendable {
    /// The profile's name, which is also its folder's name under `Fixtures/`.
    package var profile: String
    /// The profile's folder on this host: runbook, plays, inventory and parity manifest.
    package var folder: String
    /// The cache entry that ``folder`` is in, if it is a copy.
    package var folderEntry: CacheEntry?
    /// The runbook's path in ``folder``, whose edits need no new sandbox; nil if a boot follows one of its sections.
    package var runbook: String?
    /// The machines.
    package var machines: [MachineSpec]
    /// The virtual size of each machine's disk in mebibytes.
    package var diskMB: Int
    /// Further names with their addresses: machines' aliases, and addresses that move from one machine to another.
    package var names: [String: String] = [:]
    /// Names such as `*.apps.lab`, with their addresses; only the resolver knows them.
    package var wildcards: [String: String] = [:]
    /// Production's networks, such as `203.0.113.0/24`.
    package var production: [String] = []
    /// Whether the plays need machines with a kernel of their own, and so cannot run on containers first.
    package var playsNeedVMs = false
    /// A folder that all machines share, and that does not depend on any one of them; only containers can have one.
    package var sharedFolder: String?

    /// Makes a plan; see the properties.
    package init(
        profile: String, folder: String, machines: [MachineSpec], diskMB: Int
    ) {
        self.profile = profile
        self.folder = folder
        self.machines = machines
        self.diskMB = diskMB
    }

    /// The first three parts of every address on a sandbox's segment.
    package static let subnet = "10.77.0"

    /// The address of the operator's side, where the sandbox's own services listen too.
    package static let operatorAddress = "\(subnet).254"

    /// Where the default route of a machine leads: nothing has this address.
    package static let gateway = "\(subnet).253"

    /// The memory that is kept for the host itself and the harness, and never given to sandboxes, in mebibytes.
    package static let hostReserveMB = 1024

    /// The memory that one sandbox of this plan takes at most, in mebibytes.
    package var memoryMB: Int { machines.reduce(0) { $0 + $1.memoryMB } }

    /// The address for each name, as in a hosts file: the machines and the further ``names``.
    package var hosts: [String: String] {
        machines.reduce(into: names) { $0[$1.name] = $1.address }
    }

    /// The `/etc/hosts` of a blank machine; a machine's own name comes before its aliases.
    package var hostsFile: String {
        let lines =
            machines.map { "\($0.address) \($0.name)" } + names.sorted(by: <).map { "\($0.value) \($0.key)" }
        return (["127.0.0.1 localhost", "::1 localhost"] + lines).map { $0 + "\n" }.joined()
    }
}

/// One machine of a plan.
public struct MachineSpec: Sendable, Hashable {
    /// The machine's name, as prod knows it: pi1, pi2, pi3.
    public let name: String
    /// Its IPv4 address on the sandbox's segment.
    public let address: String
    /// Its Ethernet address.
    package let hardwareAddress: String
    /// Its memory in mebibytes.
    package let memoryMB: Int
    /// The number of processors that the machine reports; a container still runs on all of the host's.
    package var cpus = 1

    /// Makes a machine's description; see the properties.
    package init(name: String, address: String, hardwareAddress: String, memoryMB: Int) {
        self.name = name
        self.address = address
        self.hardwareAddress = hardwareAddress
        self.memoryMB = memoryMB
    }
}
