package import DrillManifest
import Machines

extension ProfileManifest {
    /// The sandbox's address for the machine at this index.
    package static func address(ofMachine index: Int) -> String { "\(LabPlan.subnet).\(index + 1)" }

    /// The sandbox's addresses, by the production addresses that they replace.
    package var replacedAddresses: [String: String] {
        let ofMachines = machines.enumerated().flatMap { index, machine in
            machine.replaces.map { ($0, Self.address(ofMachine: index)) }
        }
        let ofServers = serversBeside.filter(\.key.isAddress).map { ($0, $1) }
        return Dictionary(ofMachines + ofServers) { first, _ in first }
    }
}

/// The servers that production has beside its machines or its cluster: buckets, and the base's PostgreSQL.
extension ProfileManifest {
    /// The sandbox address for each production name or address of these servers.
    package var serversBeside: [String: String] {
        let pairs =
            BucketServer.addresses(of: buckets).map { ($0.key, $0.value) }
            + (postgresHosts ?? []).map { ($0, Self.address(ofMachine: postgresMachine)) }
        return Dictionary(pairs) { first, _ in first }
    }

    /// The index of the base's machine with PostgreSQL: the second, as in production, if there is one.
    var postgresMachine: Int { min(1, machines.count - 1) }

    /// Whether a lab that was started from this manifest has the servers that another one asks for.
    package func hasServers(of other: ProfileManifest) -> Bool {
        buckets == other.buckets && postgresHosts == other.postgresHosts
    }
}

extension String {
    /// Whether a host is given by its IPv4 address, and not by a name.
    package var isAddress: Bool { allSatisfy { $0.isNumber || $0 == "." } }
}
