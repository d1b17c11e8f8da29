import Apply
import Basics
import FaultsAndProbes
import Provisioning

/// Gives new pods to the Deployments whose ConfigMap or Secret a save has edited, as `drillctl apply` does.
actor PodRenewal {
    private let outdated = OutdatedPods()
    /// The workloads whose new pods have not become ready; their old pods may still answer for them.
    private var unfinished: Set<String> = []

    /// Notes the settings with which the pods run before a save.
    func beginSave(in testbed: Testbed) async { await outdated.find(in: testbed) }

    /// Replaces the outdated pods, and waits for the new ones; returns what to say of them.
    func renew(in testbed: Testbed, within timeout: Duration) async throws -> (
        hasReplaced: Bool, notes: [String]
    ) {
        let pods = await outdated.find(in: testbed)
        guard !pods.isEmpty || !unfinished.isEmpty else { return (false, []) }
        let reading = try await WorkloadReading(in: testbed)
        let readers = reading.readers(of: pods.flatMap(\.edited), among: Set(pods.flatMap(\.containers)))
        var notes: [String] = []
        for pod in pods {
            if readers.flatMap(\.replaceable).contains(where: pod.containers.contains) {
                await outdated.forget(pod)
            } else {
                notes.append("\(pod.words); restart it to try your edit")
            }
        }
        unfinished.formUnion(readers.map(\.name))
        let names = unfinished.sorted()
        guard !names.isEmpty else { return (false, notes) }
        try await reading.replacePods(of: readers.map(\.name), in: testbed, within: .seconds(60))
        do {
            // A check without any time still needs some to ask, and a good pod needs some to start.
            try await reading.awaitNewPods(of: names, in: testbed, within: max(timeout, .seconds(15)))
        } catch  where !Task.isCancelled {
            throw DrillError("the new pods of \(names.inWords) do not become ready with the edited settings")
        }
        unfinished = []
        return (true, notes + ["replaced the pods of \(names.inWords), so that they use the edited settings"])
    }
}
