import Provisioning
import StrictYAML

/// `kubernetes.nodes-ready`: the nodes are Ready and schedulable, and each kubelet answers.
struct NodesReady: MachineProbe, Component {
    static let keys = ["nodes"]

    private struct Node: Decodable {
        struct Spec: Decodable { let unschedulable: Bool? }
        struct Status: Decodable { let conditions: [Condition]? }
        let metadata: ObjectMeta
        let spec: Spec
        let status: Status
    }

    private let names: [String]

    init(_ keys: YAMLMapping, _ components: Components) throws {
        names = try keys["nodes"]?.oneOrMany().map(components.machine) ?? components.machines
    }

    var summary: String { "the nodes, from the API server" }

    func needs(_ machine: String) -> Bool { names.contains(machine) }

    func check(in testbed: Testbed) async throws -> String {
        let nodes = try await testbed.list(Node.self, at: "/api/v1/nodes")
        let problems = names.compactMap { name -> String? in
            guard let node = nodes.first(where: { $0.metadata.name == name }) else {
                return "\(name) is not a node"
            }
            guard node.status.conditions.isReady else { return "\(name) is NotReady" }
            return node.spec.unschedulable == true ? "\(name) is cordoned" : nil
        }
        guard problems.isEmpty else { throw NotYet(problems.joined(separator: ", ")) }
        // Ask each kubelet too: a node stays Ready for a while after it dies, and through a cold start of the cluster.
        try await withThrowingTaskGroup { group in
            for name in names {
                group.addTask {
                    do {
                        try await testbed.read("/api/v1/nodes/\(name)/proxy/healthz")
                    } catch let error as NotYet {
                        throw NotYet("the kubelet of \(name) does not answer: \(error)")
                    }
                }
            }
            try await group.waitForAll()
        }
        return "\(names.joined(separator: ", ")) Ready"
    }
}
