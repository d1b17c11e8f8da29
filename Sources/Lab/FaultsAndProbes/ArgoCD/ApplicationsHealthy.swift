import Basics
import Boundary
import Provisioning
import StrictYAML

/// `argocd.synced-and-healthy`: every Application is Synced and Healthy, according to a fresh status.
///
/// A dead controller leaves its last status behind, so the probe asks for a refresh and waits for it. A refresh only makes
/// Argo CD compare now what it would compare within minutes. That would help a section, so none is requested during one.
struct ApplicationsHealthy: Probe, Component {
    static let keys = ["namespace", "applications", "except"]

    struct Application: Decodable, Sendable {
        struct State: Decodable { let status: String? }
        struct Operation: Decodable {
            let phase: String?
            let message: String?
        }
        struct Status: Decodable {
            let sync: State?
            let health: State?
            let conditions: [Condition]?
            let operationState: Operation?
        }
        let metadata: ObjectMeta
        let status: Status?

        var isPaused: Bool { metadata.annotations?[ApplicationsHealthy.pause] == "true" }

        var state: String {
            "\(status?.sync?.status ?? "Unknown") and \(status?.health?.status ?? "Unknown")"
        }

        /// The state with Argo CD's error; the error for a rejected object is only in the last sync, not in the conditions.
        var stateAndError: String {
            let ofSync = status?.operationState.flatMap { $0.phase == "Succeeded" ? nil : $0.message }
            let ofCondition = status?.conditions?.first { !$0.type.hasSuffix("Warning") }?.message
            guard let error = ofCondition ?? ofSync ?? status?.conditions?.first?.message else {
                return state
            }
            // Keep the end of a long error: Helm's message, with its file and line, comes after the whole command line.
            return
                "\(state) (\(error.count > 400 ? "\(error.cleanPrefix(100)) … \(error.cleanSuffix(300))" : error))"
        }
    }

    /// One line for each bad state, with the Applications in that state, since one cause often hits all of them.
    static func problems(of applications: [Application]) -> [String] {
        Dictionary(grouping: applications.filter { $0.state != "Synced and Healthy" }, by: \.stateAndError)
            .sorted { $0.key > $1.key }.map { state, group in
                let names = group.map(\.metadata.name).joined(separator: ", ")
                return "\(names) \(group.count == 1 ? "is" : "are") \(state)"
            }
    }

    static let refresh = "argocd.argoproj.io/refresh"
    private static let pause = "argocd.argoproj.io/skip-reconcile"
    let namespace: String
    private let expected: [String]
    private let excepted: [String]
    private var needsRefresh = true

    init(_ keys: YAMLMapping, _ components: Components) throws {
        namespace = try keys["namespace"]?.string() ?? "argocd"
        expected = try keys["applications"]?.strings() ?? []
        excepted = try keys["except"]?.strings() ?? []
    }

    init(namespace: String) {
        self.namespace = namespace
        expected = []
        excepted = []
    }

    var summary: String { "Argo CD's Applications" }
    var interval: Duration { .milliseconds(700) }

    var repeated: Self {
        var probe = self
        probe.needsRefresh = false
        return probe
    }

    var path: String { "/apis/argoproj.io/v1alpha1/namespaces/\(namespace)/applications" }

    func askForRefresh(in testbed: Testbed) async throws {
        // Argo CD can miss a request and ignores an unchanged value, so use a new one. Any value but `hard` means `normal`.
        let value = "normal-\(UInt32.random(in: 0...UInt32.max))"
        for name in try await testbed.list(Application.self, at: path).map(\.metadata.name) {
            try await testbed.askAPI(
                "\(path)/\(name)?fieldManager=kubectl-annotate",
                patch: #"{"metadata": {"annotations": {"\#(Self.refresh)": "\#(value)"}}}"#,
                or: [
                    "annotate", "applications.argoproj.io", name, "--namespace", namespace, "--overwrite",
                    "\(Self.refresh)=\(value)",
                ])
        }
    }

    func check(in testbed: Testbed) async throws -> String {
        if needsRefresh { try await askForRefresh(in: testbed) }
        let applications = try await eventually(
            "Argo CD has refreshed them", within: .seconds(10) * testbed.slowdown,
            every: .milliseconds(200) * testbed.slowdown
        ) {
            let all = try await testbed.list(Application.self, at: path).filter {
                !excepted.contains($0.metadata.name)
            }
            if all.contains(where: \.isPaused) { return all }
            let waiting = all.filter { $0.metadata.annotations?[Self.refresh] != nil }.map(\.metadata.name)
            guard waiting.isEmpty else {
                throw NotYet("it has not refreshed \(waiting.joined(separator: ", "))")
            }
            return all
        }
        if let paused = applications.first(where: \.isPaused) {
            throw Hopeless("\(paused.metadata.name) is paused by the annotation \(Self.pause)")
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
