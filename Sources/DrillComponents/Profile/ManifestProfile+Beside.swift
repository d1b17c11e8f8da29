import DrillEngine
package import DrillManifest
import Machines

/// The servers that production has beside its machines or its cluster: buckets, and the base's PostgreSQL.
extension ProfileManifest {
    /// The sandbox's address for each of their names and addresses in production.
    var serversBeside: [String: String] {
        let pairs =
            BucketServer.addresses(of: buckets).map { ($0.key, $0.value) }
            + (postgresHosts ?? []).map { ($0, ManifestLab.address(postgresMachine)) }
        return Dictionary(pairs) { first, _ in first }
    }

    /// The index of the base's machine with PostgreSQL: the second, as in production, if there is one.
    var postgresMachine: Int { min(1, machines.count - 1) }

    /// Whether a lab that was started from this manifest has the servers that another one asks for.
    package func hasServers(of other: ProfileManifest) -> Bool {
        buckets == other.buckets && postgresHosts == other.postgresHosts
    }
}

extension ManifestProfile: StandInProfile {
    package var builtInStandIns: [ParityManifest.Component] {
        (manifest.buckets.isEmpty ? [] : [.buckets]) + (manifest.postgresHosts == nil ? [] : [.postgres])
            + (plan.sharedFolder == nil ? [] : [.movingVolumes])
    }
}

extension String {
    /// Whether a host is given by its IPv4 address, and not by a name.
    var isAddress: Bool { allSatisfy { $0.isNumber || $0 == "." } }
}
