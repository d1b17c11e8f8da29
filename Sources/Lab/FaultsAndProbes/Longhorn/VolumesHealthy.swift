import Provisioning
import StrictYAML

/// `longhorn.volumes-healthy`: the volumes are attached and healthy, and their engines read and write all replicas.
///
/// The objects must say so, and each engine and replica must have a process.
struct VolumesHealthy: Probe, Component {
    static let keys = ["volumes", "replicas", "namespace"]

    private let api: LonghornAPI
    /// The volumes to check; nil for all.
    private let volumes: [String]?
    /// The fewest replicas allowed, because lowering a volume's `numberOfReplicas` would also make it `healthy`.
    private let minimum: Int

    init(_ keys: YAMLMapping, _ components: Components) throws {
        api = try LonghornAPI(keys)
        volumes = try keys["volumes"].map { node in
            guard !node.oneOrMany().isEmpty else { throw node.error("name at least one volume") }
            return try node.oneOrMany().map(LonghornAPI.reference)
        }
        minimum = try keys["replicas"]?.int(in: 1...20) ?? 1
    }

    var summary: String { "Longhorn's volumes, from the API server and the nodes" }
    var interval: Duration { .seconds(1) }

    func check(in testbed: Testbed) async throws -> String {
        try await check(api.state(in: testbed)) { try await RunningInstances(on: $0, in: testbed) }
    }

    func check(
        _ state: LonghornState, asking nodes: (Set<String>) async throws -> RunningInstances
    ) async throws -> String {
        let seen = try judge(state)
        let instances = try (volumes ?? state.references).flatMap(state.instances)
        let running = try await nodes(Set(instances.map(\.node)))
        let absent = instances.filter { running.names[$0.node]?.contains($0.name) != true }
        guard absent.isEmpty else {
            let names = absent.map { "\($0.name) on \($0.node)" }.joined(separator: ", ")
            throw NotYet("Longhorn's objects say healthy, but these have no process: \(names)")
        }
        return seen
    }

    /// Checks the volumes by Longhorn's objects alone, without looking for processes.
    func judge(_ state: LonghornState) throws -> String {
        var healthy: [String] = []
        var problems: [String] = []
        for volume in volumes ?? state.references {
            do {
                let count = try state.healthyReplicas(of: volume, minimum: minimum).count
                healthy.append("\(volume) with \(count) replica\(count == 1 ? "" : "s")")
            } catch {
                problems.append("\(error)")
            }
        }
        guard problems.isEmpty else { throw NotYet(problems.joined(separator: "; ")) }
        guard !healthy.isEmpty else { throw NotYet("there is no volume in \(api.namespace)") }
        return "healthy: \(healthy.joined(separator: ", "))"
    }
}
