import DrillComponents
import DrillEngine
import DrillManifest
import Foundation
import Runbooks
import Surveys

/// The probes and stores of a running cluster that have worked when they were tried.
struct TriedCluster {
    /// What the API says, as far as it matters here; names are `NAMESPACE/NAME`.
    private struct Objects: Decodable {
        struct Pod: Decodable {
            let name: String
            /// What `kubectl exec` takes also after the pod was replaced.
            let workload: String
            let containers: [String]
            let claims: [String]
        }

        let pods: [Pod]
        let hosts: [String]
    }

    private static let listObjects = #"""
        kubectl get pods,ingresses,ingressroutes.traefik.io --all-namespaces --output=json | jq '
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
    private let objects: Objects
    private(set) var contents = LabContents()

    init(_ lab: RunningLab) async throws {
        self.lab = lab
        objects = try await JSONDecoder().decode(
            Objects.self, from: Data(lab.output(of: LabCommand(Self.listObjects)).utf8))
        contents.probes = objects.pods.map { $0.name.prefix { $0 != "/" } }.distinct.map {
            ("pods in \($0)", "{use: kubernetes.pods-ready, namespace: \($0)}")
        }
        for host in objects.hosts where !host.hasPrefix("*") { try await addProbe(of: host) }
        try await addStores()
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

    private mutating func addStores() async throws {
        let survey = try await lab.survey(with: [.postgres, .mariadb, .redis])
        contents.gaps += survey.unread.map { "\($0) could not be read" }
        let databases = (survey.items(.database) + survey.items(.server)).compactMap {
            database($0, in: survey)
        }
        let ofServers = Set(databases.flatMap { pod(of: $0)?.claims ?? [] })
        let folders = objects.pods.flatMap(\.claims).distinct.filter { !ofServers.contains($0) }.map {
            FoundData(.folder, $0.fileName, in: .claim($0), [:])
        }
        for var found in FoundData.namedApart(databases + folders) {
            let (store, pod) = (found.store, pod(of: found))
            // The server may be in any container of its pod.
            let others = (pod?.containers ?? []).map {
                MachineStore(store.kind, in: store.place, store.settings.merging(["container": $0]) { $1 })
            }
            do {
                found.store = try await lab.firstThatWorks(of: [store] + others)
                found.claims = pod?.claims ?? (store.kind == .folder ? [store.whereabouts] : [])
                contents.data.append(found)
            } catch let error as NotYet {
                contents.gaps.append("\(found.label) has no store: \(error)")
            }
        }
    }

    /// The data of a database or a Redis server in a pod, or of a database beside the cluster.
    private func database(_ item: LabSurvey.Item, in survey: LabSurvey) -> FoundData? {
        guard let name = item.about["where"]?.firstMatch(of: /in pod (\S+)/)?.1 else {
            return item.kind == .database ? FoundData.database(item, in: survey) : nil
        }
        // The survey leaves out the part of a pod's name that changes.
        let own = objects.pods.first {
            $0.name == name || $0.workload.replacing("/deployment/", with: "/") == name
        }
        guard let pod = own?.workload else { return nil }
        guard item.kind == .database else {
            let isKept = item.name.hasPrefix("Redis") && own?.claims.isEmpty == false
            return isKept ? FoundData(.redis, pod.fileName, in: .pod(pod), [:]) : nil
        }
        return FoundData.database(item, in: survey).map {
            FoundData($0.store.kind, $0.name, in: .pod(pod), $0.store.settings)
        }
    }

    private func pod(of data: FoundData) -> Objects.Pod? {
        objects.pods.first { data.store.place == .pod($0.workload) }
    }
}
