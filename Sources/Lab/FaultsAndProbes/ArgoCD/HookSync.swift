import Basics
import EmbeddedPython
package import Provisioning

/// Syncs the Applications whose files a change has edited, so that their hooks run.
package struct HookSync: Sendable {
    private let namespace: String

    package init(namespace: String) { self.namespace = namespace }

    /// Nil if no probe asks Argo CD.
    ///
    /// The built-in base has no such probe, and starts these syncs when it deploys.
    package init?(health: HealthCheck) {
        let probes = health.probes.compactMap { $0.probe as? ApplicationsHealthy }
        guard let probe = probes.first else { return nil }
        namespace = probe.namespace
    }

    /// The Applications that Argo CD calls Synced, although these files may have changed their hooks.
    package func owed(after files: [String], in testbed: Testbed) async throws -> [String] {
        try await testbed.output(of: command("owed", files)).split(whereSeparator: \.isWhitespace).map(
            String.init)
    }

    package func sync(_ applications: [String], in testbed: Testbed, within timeout: Duration) async throws {
        do {
            try await testbed.output(of: command("sync", applications), timeout: timeout)
        } catch let expired as DrillError where expired.isTimeout {
            var error = DrillError(
                "the sync of \(applications.inWords) has not ended within \((timeout * testbed.slowdown).inWords)"
            )
            error.isTimeout = true
            throw error
        }
    }

    private func command(_ name: String, _ arguments: [String]) -> [String] {
        ["python3", "-IS", "-c", Python.Components.hook_sync, name, namespace] + arguments
    }
}
