package import DrillManifest
import Foundation
package import Provisioning

/// Finds the pods that contact an external registry at every start, and so cannot restart once downloads are blocked.
package struct PullingPods {
    private let manifest: ProfileManifest

    /// Prints all pods, if `kubectl` or `k3s kubectl` works where the script runs.
    private static let script = """
        for kubectl in kubectl 'k3s kubectl'; do $kubectl --request-timeout=20s get --raw /api/v1/pods && exit; done
        """

    package init(of manifest: ProfileManifest) { self.manifest = manifest }

    /// One line for each registry; none if the lab has no downloads, or no Kubernetes that answers.
    package func warnings(in testbed: Testbed) async -> [String] {
        guard manifest.downloads != nil else { return [] }
        for machine in [nil] + manifest.machines.map(\.name) {
            guard
                let text = try? await testbed.output(
                    of: ["sh", "-c", Self.script], on: machine, timeout: .seconds(60)),
                let pods = try? JSONDecoder().decode(ObjectList<Pod>.self, from: Data(text.utf8))
            else { continue }
            return warnings(for: pods.items)
        }
        return []
    }

    func warnings(for pods: [Pod]) -> [String] {
        func has(_ sources: [ProfileManifest.DownloadsEntry.Source]?, _ host: String) -> Bool {
            sources?.contains { ProfileManifest.DownloadsEntry.matches($0.host, host) } ?? false
        }
        let downloads = manifest.downloads
        var byRegistry: [String: Set<String>] = [:]
        for pod in pods where !pod.hasEnded {
            for registry in pod.registriesAskedAtEveryStart
            where (has(downloads?.hosts, registry) || has(downloads?.mirrors, registry))
                && !has(downloads?.duringDrills, registry)
            {
                byRegistry[registry, default: []].insert(pod.name)
            }
        }
        return byRegistry.sorted { $0.key < $1.key }.map { registry, names in
            let canStay = has(downloads?.hosts, registry)
            let line = "duringDrills: [\(HostSet(having: registry)?.rawValue ?? registry)]"
            return
                "warning: these pods will not start again, since `imagePullPolicy: Always` needs "
                + "\(registry), which drills cannot reach: \(names.sorted().joined(separator: ", ")); "
                + "next: set `IfNotPresent`"
                + (canStay ? ", or add under `downloads`: \(line)" : "")
        }
    }
}
