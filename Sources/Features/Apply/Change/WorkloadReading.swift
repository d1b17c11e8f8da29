import Boundary
import EmbeddedPython
import Foundation
import Judges
import Machines
package import Provisioning

/// The workloads of a lab's cluster, as `Sources/Python/components/workloads.py` reads them.
package struct WorkloadReading: Decodable, Sendable {
    /// A liveness or startup probe of a running container.
    package struct Probe: Decodable, Sendable {
        package let name: String
        /// The container's id.
        let container: String
        /// In seconds.
        package let timeout: Int
        /// How long the kubelet would still let it fail; 0 if another probe has shown that the container is up.
        package let secondsToStart: Double
        /// What runs a probe of the kind `exec`, in the reading's ``WorkloadReading/place``.
        package let command: [String]?
        /// For any other kind, the pod's node, and the input of `kubelet_probe.py` there.
        package let node: String?
        package let request: String?
    }

    /// How the pods of a workload are replaced.
    package struct Restart: Decodable, Sendable {
        package let name: String
        /// The arguments of each `kubectl`; all but the first only wait.
        let steps: [[String]]
        /// The ConfigMaps and Secrets that its pods use, such as `ConfigMap tools/traefik`.
        let reads: [String]
        /// The ids of the containers that can be replaced at any time, as those of a Deployment can.
        ///
        /// The pod of a StatefulSet may need a step of `afterBoot`, as Vault does.
        package let replaceable: [String]
    }

    let workloads: [Workload]
    let restarts: [Restart]
    /// The ids of the running containers.
    let containers: Set<String>
    let probes: [Probe]
    /// The program and its first arguments.
    package let kubectl: [String]
    /// The machine on which it was read; nil for the operator's side.
    package var place: String?

    /// The workloads that use some of these settings, and still have one of the `old` containers.
    package func readers(of settings: [String], among old: Set<String>) -> [Restart] {
        restarts.filter {
            $0.reads.contains(where: settings.contains) && !old.isDisjoint(with: $0.replaceable)
        }
    }
}

extension WorkloadReading {
    package init(in testbed: Testbed) async throws {
        for place in [String?.none] + testbed.sandbox.machines.keys.sorted() {
            let printed = try await testbed.output(
                of: Python.command(running: Python.Components.workloads, importing: ["cluster_api"]),
                on: place,
                timeout: .seconds(60))
            guard let reading = try JSONDecoder().decode(Self?.self, from: Data(printed.utf8)) else {
                continue
            }
            self = reading
            self.place = place
            return
        }
        throw DrillError("neither the operator's side nor a machine has kubectl and a kubeconfig")
    }

    /// Begins to replace the pods of some workloads.
    package func replacePods(of names: [String], in testbed: Testbed, within timeout: Duration) async throws {
        for step in steps(of: names).compactMap(\.first) {
            try await testbed.output(of: kubectl + step, on: place, timeout: timeout)
        }
    }

    package func awaitNewPods(of names: [String], in testbed: Testbed, within timeout: Duration) async throws
    {
        for step in steps(of: names).flatMap({ $0.dropFirst() }) {
            try await testbed.output(of: kubectl + step, on: place, timeout: timeout)
        }
    }

    private func steps(of names: [String]) -> [[[String]]] {
        restarts.filter { names.contains($0.name) }.map(\.steps)
    }
}
