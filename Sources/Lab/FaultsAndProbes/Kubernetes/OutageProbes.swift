import Provisioning
import StrictYAML

/// `kubernetes.api-down`: the API server gives no answer, or says that it is not ready.
struct APIDown: Probe, Component {
    static let keys: [String] = []

    init(_ keys: YAMLMapping, _ components: Components) {}

    var summary: String { "the API server's /readyz" }

    func check(in testbed: Testbed) async throws -> String {
        let output = try await testbed.run(testbed.kubectl(["get", "--raw", "/readyz"]))
        guard output.exit != 0 else { throw NotYet("the API server is ready") }
        return "the API server is not ready: \(output.lastLine?.prefix(160) ?? "no answer")"
    }
}

/// `kubernetes.absent`: the API server answers, and has none of these objects.
struct ObjectsAbsent: Probe, Component {
    static let keys = ["objects", "namespace"]

    private let objects: [String]
    private let namespace: String

    init(_ keys: YAMLMapping, _ components: Components) throws {
        objects = try keys.require("objects").oneOrMany().map { try $0.string() }
        namespace = try keys["namespace"]?.string() ?? "default"
    }

    var summary: String { "\(objects.joined(separator: ", ")), from the API server" }

    func check(in testbed: Testbed) async throws -> String {
        let arguments = ["get", "--namespace", namespace, "--ignore-not-found", "--output", "name"] + objects
        let found = try await testbed.output(of: testbed.kubectl(arguments)).split(separator: "\n")
        guard found.isEmpty else { throw NotYet("still there: \(found.joined(separator: ", "))") }
        return "gone: \(objects.joined(separator: ", "))"
    }
}
