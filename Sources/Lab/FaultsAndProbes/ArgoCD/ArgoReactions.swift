import Boundary
package import Provisioning

/// Waits until Argo CD has finished the syncs that a fault has started, since no operator begins a second after a fault.
package struct ArgoReactions: Sendable {
    struct Application: Decodable {
        struct Automated: Decodable {
            let selfHeal: Bool?
            let enabled: Bool?
        }
        struct Policy: Decodable { let automated: Automated? }
        struct Spec: Decodable { let syncPolicy: Policy? }
        struct Operation: Decodable {}

        let metadata: ObjectMeta
        let spec: Spec
        let status: ApplicationsHealthy.Application.Status?
        let operation: Operation?

        var isRefreshing: Bool {
            metadata.annotations?[ApplicationsHealthy.refresh] != nil
                && metadata.annotations?["argocd.argoproj.io/skip-reconcile"] == nil
        }

        /// Whether a sync runs or is due; Argo CD does not repeat one that has failed.
        var isSyncing: Bool {
            let automated = spec.syncPolicy?.automated
            let healsItself = automated?.selfHeal == true && automated?.enabled != false
            return operation != nil
                || healsItself && status?.sync?.status == "OutOfSync"
                    && status?.operationState?.phase == "Succeeded"
        }
    }

    private let probe: ApplicationsHealthy

    /// Nil if the lab is not known to have Argo CD.
    package init?(health: HealthCheck, gitOps: GitOps?) {
        let own = health.probes.compactMap { $0.probe as? ApplicationsHealthy }.first
        guard let probe = own ?? gitOps.map({ ApplicationsHealthy(namespace: $0.settings.namespace) })
        else { return nil }
        self.probe = probe
    }

    /// Waits for the syncs to end; returns those still running at the deadline, or nil if none is or the cluster is down.
    package func awaitEnd(in testbed: Testbed) async -> String? {
        let began = ContinuousClock.now
        do {
            try await probe.askForRefresh(in: testbed)
            while true {
                let all = try await testbed.list(Application.self, at: probe.path)
                let waited = began.duration(to: .now) / testbed.slowdown
                // Wait only 20 s for a refresh, because the fault may have killed the controller.
                let busy = all.filter { $0.isSyncing || $0.isRefreshing && waited < .seconds(20) }.map(
                    \.metadata.name)
                guard !busy.isEmpty else { return nil }
                guard waited < .seconds(60) else { return "Argo CD was still syncing \(busy.inWords)" }
                try await Task.sleep(for: .seconds(1))
            }
        } catch { return nil }
    }
}
