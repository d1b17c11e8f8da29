import Boundary
import DrillManifest
import Foundation
import Machines

/// The S3 server of one sandbox (docs/reference/downloads.md).
///
/// It runs beside the machines, so no fault of theirs reaches it.
package struct BucketServer: Sendable {
    /// The server address for each endpoint's host name; each address has its own set of buckets.
    ///
    /// Two endpoints that have the same bucket with the same key are two names of one server.
    static func addresses(of buckets: [ProfileManifest.Bucket]) -> [String: String] {
        var servers: [Set<String>] = []
        for bucket in buckets {
            let names = Set(
                buckets.filter { $0.name == bucket.name && $0.accessKey == bucket.accessKey }.map(\.host))
            let same = servers.indices.filter { !servers[$0].isDisjoint(with: names) }
            let joined = same.reversed().reduce(names) { $0.union(servers.remove(at: $1)) }
            servers.insert(joined, at: same.first ?? servers.count)
        }
        return servers.enumerated().reduce(into: [:]) { addresses, server in
            for host in server.element { addresses[host] = "\(LabPlan.subnet).\(252 - server.offset)" }
        }
    }

    /// The certificate of the CA that has signed the server's certificate.
    let authority: String
    private let process: NamespaceProcess

    /// Starts it with the objects that the checkpoint has, and waits until it takes connections.
    init(for buckets: [ProfileManifest.Bucket], at site: Site) async throws {
        let addresses = Self.addresses(of: buckets)
        let entries = buckets.map { one -> [String: String?] in
            [
                "address": addresses[one.host], "scheme": one.scheme, "host": one.host, "port": "\(one.port)",
                "name": one.name, "accessKey": one.accessKey, "secretKey": one.secretKey,
            ]
        }
        let listeners = buckets.map { " \(addresses[$0.host, default: ""]):\($0.port) " }
        let folder = "\(Site.kept)/buckets"
        let process = try await site.namespace.start(
            [
                "sh", "-ec", #"mkdir -p "$0"; cd "$0"; exec bash -c "$@""#, "/sandbox/\(folder)",
                String(decoding: PackageResources.buckets_sh, as: UTF8.self), "buckets",
                "\(site.plan.diskMB)",
            ], environment: ["BUCKETS": String(decoding: try JSONEncoder().encode(entries), as: UTF8.self)],
            log: site.log("buckets"))
        do {
            try await eventually(
                "the buckets' server listens", within: .seconds(60), every: .milliseconds(50)
            ) {
                if process.exit != nil { throw Hopeless(process.lastWords) }
                let seen = try await site.namespace.run(["ss", "-Hltn"], deadline: .seconds(30)).text
                guard listeners.allSatisfy({ seen.contains($0) }) else {
                    throw NotYet("nothing listens")
                }
            }
            authority = try SharedPath("\(site.shared)/\(folder)/ca.pem").text()
        } catch {
            await process.kill()
            throw error
        }
        self.process = process
    }

    /// Makes a machine trust the server's CA, as it would trust production's public certificate.
    package func introduce(to machine: String, in testbed: Testbed) async throws {
        let script = String(decoding: PackageResources.trust_sh, as: UTF8.self)
        try await testbed.output(of: ["sh", "-ec", script], on: machine, input: authority)
    }

    func stop() async { await process.kill() }
}
