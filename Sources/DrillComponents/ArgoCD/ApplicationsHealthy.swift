import Boundary
import DrillEngine
import StrictYAML

/// `argocd.synced-and-healthy`: every Application is Synced and Healthy, by a status that is not left over from before.
///
/// A dead controller leaves its last status standing, so the probe asks for a refresh and waits until that is done. A
/// refresh only has Argo CD compare now what it would compare within minutes.
struct ApplicationsHealthy: Probe, Component {
    static let keys = ["namespace", "applications"]

    struct Application: Decodable, Sendable {
        struct State: Decodable { let status: String? }
        struct Status: Decodable {
            let sync: State?
            let health: State?
            let conditions: [Condition]?
        }
        let metadata: ObjectMeta
        let status: Status?

        var state: String {
            "\(status?.sync?.status ?? "Unknown") and \(status?.health?.status ?? "Unknown")"
        }
    }

    /// The Applications that are not Synced and Healthy, by their state; one cause often hits all, so it is told once.
    static func problems(of applications: [Application]) -> [String] {
        Dictionary(grouping: applications, by: \.state).filter { $0.key != "Synced and Healthy" }
            .sorted { $0.key > $1.key }.map { state, group in
                // Helm's error, with its file and line, comes after the whole command that Argo CD ran.
                let reason = group.compactMap { $0.status?.conditions?.first?.message }.first.map {
                    " (\($0.count > 400 ? "\($0.prefix(100)) … \($0.suffix(300))" : $0))"
                }
                let names = group.map(\.metadata.name).joined(separator: ", ")
                return "\(names) \(group.count == 1 ? "is" : "are") \(state)\(reason ?? "")"
            }
    }

    private static let refresh = "argocd.argoproj.io/refresh"
    private let namespace: String
    private let expected: [String]

    init(_ keys: YAMLMapping, _ components: Components) throws {
        namespace = try keys["namespace"]?.string() ?? "argocd"
        expected = try keys["applications"]?.strings() ?? []
    }

    var summary: String { "Argo CD's Applications" }
    var interval: Duration { .milliseconds(700) }

    func check(in testbed: Testbed) async throws -> String {
        try await testbed.kubectl(
            "annotate", "applications.argoproj.io", "--all", "--namespace", namespace, "--overwrite",
            "\(Self.refresh)=normal")
        let path = "/apis/argoproj.io/v1alpha1/namespaces/\(namespace)/applications"
        let applications = try await eventually(
            "Argo CD has refreshed them", within: .seconds(10) * testbed.slowdown,
            every: .milliseconds(200) * testbed.slowdown
        ) {
            let all = try await testbed.list(Application.self, at: path)
            let waiting = all.filter { $0.metadata.annotations?[Self.refresh] != nil }.map(\.metadata.name)
            guard waiting.isEmpty else { throw NotYet("not yet \(waiting.joined(separator: ", "))") }
            return all
        }
        let names = applications.map(\.metadata.name)
        let problems =
            expected.filter { !names.contains($0) }.map { "\($0) does not exist" }
            + Self.problems(of: applications)
        guard problems.isEmpty else { throw NotYet(problems.joined(separator: ", ")) }
        guard !names.isEmpty else { throw NotYet("there is no Application in \(namespace)") }
        return "\(names.joined(separator: ", ")) Synced and Healthy"
    }
}
