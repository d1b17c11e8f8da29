import DrillComponents
import DrillEngine
import DrillManifest
import Foundation
import Runbooks
import Surveys

/// The probes and stores of a running cluster that have worked when they were tried.
struct TriedCluster {
    /// What the API says, as far as it matters here.
    private struct Objects: Decodable {
        let pods: [StoreSearch.Pod]
        let hosts: [String]
    }

    private static let filter = #"""
        jq '
            def named(name): "\(.metadata.namespace)/\(name)";
            def claims(spec): [named(spec.volumes[]?.persistentVolumeClaim.claimName // empty)];
            .items as $all | {
                pods: [$all[] | select(.kind == "Pod" and .status.phase == "Running") | (.metadata.ownerReferences[0]? // {}) as $owner
                    | select($owner.kind != "Job") | {
                        name: named(.metadata.name), containers: [.spec.containers[].name], claims: claims(.spec),
                        workload: named(if $owner.kind == "ReplicaSet" then "deployment/" + ($owner.name | sub("-[^-]*$"; ""))
                            else .metadata.name end)}],
                hosts: [$all[].spec | (.rules[]?.host // empty), (.routes[]?.match | scan("Host[(]`([^`]+)`")[0])] | unique}'
        """#

    private let lab: RunningLab
    private(set) var contents = LabContents()

    init(_ lab: RunningLab) async throws {
        self.lab = lab
        let objects = try await Self.objects("pods,ingresses,ingressroutes.traefik.io", in: lab)
        contents.probes = objects.pods.map { $0.name.prefix { $0 != "/" } }.distinct.map {
            ("pods in \($0)", "{use: kubernetes.pods-ready, namespace: \($0)}")
        }
        for host in objects.hosts where !host.hasPrefix("*") { try await addProbe(of: host) }
        let survey = try await lab.survey(with: [.postgres, .mariadb, .redis, .claims])
        try await StoreSearch(survey: survey, machines: lab.machines, pods: objects.pods).fill(
            &contents, tryingIn: lab)
    }

    static func pods(in lab: RunningLab) async throws -> [StoreSearch.Pod] {
        try await objects("pods", in: lab).pods
    }

    private static func objects(_ kinds: String, in lab: RunningLab) async throws -> Objects {
        let list = LabCommand("kubectl get \(kinds) --all-namespaces --output=json | \(filter)")
        return try await JSONDecoder().decode(Objects.self, from: Data(lab.output(of: list).utf8))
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
