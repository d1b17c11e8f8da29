import EmbeddedPython
import Foundation
import Provisioning

/// The containers that run on a machine: Docker's, and those that Kubernetes has containerd run.
struct RunningContainers: Decodable {
    struct Container: Decodable {
        /// Its first process.
        let pid: Int
        /// Its name under Docker, its Compose service, and its name in a pod, as far as it has them.
        let names: [String]
        /// Its pod as `NAMESPACE/NAME`.
        let pod: String?
    }

    let containers: [Container]
    /// The errors of installed runtimes that did not answer, which is normal for a runtime that is switched off.
    let errors: [String]

    /// What runs, for a message.
    var inventory: String {
        let names = containers.compactMap { one in
            one.names.first.map { $0 + (one.pod.map { " of \($0)" } ?? "") }
        }
        return ((names.isEmpty ? ["no container"] : names.sorted()) + errors).joined(separator: ", ")
    }

    /// The containers of this name; with `pod`, only those of the pods that match that pattern.
    func matching(_ name: String, pod pattern: String?) -> [Container] {
        containers.filter { one in
            guard one.names.contains(name) else { return false }
            guard let pattern else { return true }
            return one.pod.map { fnmatch(pattern, $0, FNM_PATHNAME) == 0 } ?? false
        }
    }

    /// Lists only the containers' names and process ids, because a full description would include their environment.
    private static let script = Python.Components.containers
}

extension RunningContainers {
    init(on machine: String, in testbed: Testbed) async throws {
        let listed = try await testbed.output(
            of: ["python3", "-I", "-c", Self.script], on: machine, timeout: .seconds(60))
        self = try JSONDecoder().decode(Self.self, from: Data(listed.utf8))
    }
}
