import Boundary
package import DrillLab
import DrillManifest
import Foundation

/// The Ingress hosts and API credentials that `drillctl forward` offers for a lab on the built-in base.
///
/// The sandbox is not trusted, so only host names and keys are copied from it: a kubeconfig can name a program to run.
package struct ForwardedCluster: Sendable {
    package static let node = "pi1"
    package static let apiPort: UInt16 = 6443

    /// The hosts of its Ingresses and IngressRoutes.
    package let hosts: [String]
    private let keys: [Substring: Substring]

    /// Reads the hosts and keys from a running lab.
    package init(through way: WayIn) async throws {
        let script = #"""
            cat "$KUBECONFIG" && kubectl get ingresses,ingressroutes.traefik.io --all-namespaces \
                --output='jsonpath={range .items[*].spec.rules[*]}Host(`{.host}`){end}{.items[*].spec.routes[*].match}'
            """#
        let result = try await HostCommand.run(
            way.command(["sh", "-c", script], terminal: nil), deadline: .seconds(120))
        guard result.succeeded else {
            throw DrillError(
                "the lab's Ingresses could not be listed", lastSeen: result.lastWords, next: "try again")
        }
        hosts = Set(result.text.matches(of: /Host\(`([a-z0-9][a-z0-9.-]*)`/).map { String($0.1) }).sorted()
        keys = Dictionary(result.text.matches(of: /([a-z-]+)-data: ([A-Za-z0-9+\/=]+)/).map { ($0.1, $0.2) })
        {
            first, _ in first
        }
    }

    /// Writes a kubeconfig for the API server at a port of this host.
    package func writeKubeconfig(to path: String, port: UInt16) throws {
        let text = """
            apiVersion: v1
            kind: Config
            current-context: sandbox
            contexts: [{name: sandbox, context: {cluster: sandbox, user: sandbox}}]
            clusters:
              - name: sandbox
                cluster:
                  server: https://\(LoopbackListener.address):\(port)
                  tls-server-name: \(Self.node)
                  certificate-authority-data: \(keys["certificate-authority"] ?? "")
            users:
              - name: sandbox
                user:
                  client-certificate-data: \(keys["client-certificate"] ?? "")
                  client-key-data: \(keys["client-key"] ?? "")

            """
        guard
            FileManager.default.createFile(
                atPath: path, contents: Data(text.utf8), attributes: [.posixPermissions: 0o600])
        else { throw DrillError("\(path) could not be written") }
    }
}
