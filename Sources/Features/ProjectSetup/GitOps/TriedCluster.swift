import DrillManifest
import Foundation
import JobWatching
import Runbooks
import Surveys

/// The probes and stores of a running cluster that have worked when they were tried.
struct TriedCluster {
    private let lab: LabAccess
    private(set) var contents = LabContents()

    init(_ lab: LabAccess) async throws {
        self.lab = lab
        let objects = try await ClusterObjects.read("pods,ingresses,ingressroutes.traefik.io", in: lab)
        contents.probes = objects.pods.map { $0.name.prefix { $0 != "/" } }.distinct.map {
            ("pods in \($0)", "{use: kubernetes.pods-ready, namespace: \($0)}")
        }
        for host in objects.hosts where !host.hasPrefix("*") { try await addProbe(of: host) }
        let survey = try await lab.survey(with: [.postgres, .mariadb, .redis, .claims])
        let search = StoreSearch(survey: survey, machines: lab.machines, pods: objects.pods)
        try await contents.addStores(foundBy: search, in: lab)
    }

    private mutating func addProbe(of host: String) async throws {
        for url in ["https://\(host)/", "http://\(host)/"] {
            let ask = LabCommand("curl -s -m 5 -o /dev/null -w '%{http_code}' \(url) || true")
            guard let status = Int(try await lab.output(of: ask)), (200..<500).contains(status), status != 404
            else { continue }
            return contents.probes.append(
                (host, "{use: http, url: '\(url)'\(status < 300 ? "" : ", status: \(status)")}"))
        }
        contents.gaps.append("\(host) has no page at /, so it has no probe of its own")
    }
}
