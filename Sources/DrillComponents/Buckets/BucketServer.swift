import Boundary
import DrillEngine
import DrillManifest
import Foundation
import Machines

/// The S3 server of one sandbox (docs/buckets.md).
///
/// It runs beside the machines, so no fault of theirs reaches it.
struct BucketServer: Sendable {
    /// The address to which the endpoints lead.
    static let address = "\(LabPlan.subnet).252"

    /// The certificate of the authority that has signed its own.
    let authority: String
    private let process: NamespaceProcess

    /// Starts it with the objects that the checkpoint has, and waits until it takes connections.
    init(for buckets: [ProfileManifest.Bucket], at site: Site) async throws {
        let urls = buckets.map {
            "\($0.scheme)://\($0.host.isAddress ? Self.address : $0.host):\($0.port)/\($0.name)"
        }
        let folder = "\(Site.kept)/buckets"
        let process = try await site.namespace.start(
            [
                "sh", "-ec", #"mkdir -p "$0"; cd "$0"; exec bash -c "$@""#, "/sandbox/\(folder)",
                String(decoding: PackageResources.buckets_sh, as: UTF8.self), "buckets", Self.address,
                "\(site.plan.diskMB)",
            ] + urls, environment: ["IDENTITIES": try Self.identities(of: buckets)], log: site.log("buckets"))
        do {
            try await eventually(
                "the buckets' server listens", within: .seconds(60), every: .milliseconds(50)
            ) {
                if process.exit != nil { throw Hopeless(process.lastWords) }
                let seen = try await site.namespace.run(["ss", "-Hltn"], deadline: .seconds(30)).text
                guard buckets.allSatisfy({ seen.contains(" \(Self.address):\($0.port) ") }) else {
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

    /// SeaweedFS's list of users: one with all keys, who may do everything.
    private static func identities(of buckets: [ProfileManifest.Bucket]) throws -> String {
        let keys = Set(buckets.map { ["accessKey": $0.accessKey, "secretKey": $0.secretKey] })
        let user: [String: Any] = ["name": "lab", "actions": ["Admin"], "credentials": Array(keys)]
        return String(
            decoding: try JSONSerialization.data(withJSONObject: ["identities": [user]]), as: UTF8.self)
    }

    /// Has a machine trust it, as the machine would trust production's public certificate.
    func introduce(to machine: String, in testbed: Testbed) async throws {
        // update-ca-certificates would take seconds. If a play runs it, it finds the first file.
        let script = """
            umask 022
            mkdir -p /usr/local/share/ca-certificates /etc/ssl/certs
            tee /usr/local/share/ca-certificates/sandbox-buckets.crt >>/etc/ssl/certs/ca-certificates.crt
            """
        try await testbed.output(of: ["sh", "-ec", script], on: machine, input: authority)
    }

    func stop() async { await process.kill() }
}
