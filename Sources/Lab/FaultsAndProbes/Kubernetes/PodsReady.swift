import Provisioning
import StrictYAML

/// `kubernetes.pods-ready`: every pod that has not ended is Ready, and none is terminating.
struct PodsReady: Probe, Component {
    static let keys = ["namespace"]

    private let namespace: String?

    init(_ keys: YAMLMapping, _ components: Components) throws { namespace = try keys["namespace"]?.string() }

    var summary: String { "the pods, from the API server" }

    func check(in testbed: Testbed) async throws -> String {
        let path = "/api/v1\(namespace.map { "/namespaces/\($0)" } ?? "")/pods"
        let pods = try await testbed.list(Pod.self, at: path).filter { !$0.hasEnded }
        guard !pods.isEmpty else { throw NotYet("there is no pod\(namespace.map { " in \($0)" } ?? "")") }
        if let problems = Self.problems(of: pods) { throw NotYet(problems) }
        return "\(pods.count) Ready"
    }

    /// What keeps pods from being ready, each problem once; nil if nothing does.
    ///
    /// A pod that crashes comes first, since others may only wait for it.
    static func problems(of pods: [Pod]) -> String? {
        let unready = pods.compactMap { pod in pod.problem.map { (name: pod.name, problem: $0) } }
        let groups = Dictionary(grouping: unready, by: \.problem.state).values.sorted {
            ($1[0].problem.restarts, $0[0].name) < ($0[0].problem.restarts, $1[0].name)
        }
        let parts = groups.map { group in
            let (name, problem) = group[0]
            return
                "\(name) \(group.count == 1 ? "is" : "and \(group.count - 1) more are") \(problem.state)\(problem.detail)"
        }
        return parts.isEmpty ? nil : parts.joined(separator: ", ")
    }
}
