import Boundary
import DrillManifest
import FaultsAndProbes
import Judges
import Provisioning
import Surveys

extension ManifestCase {
    /// Adds the case's rules, and what its components and real backups need, to a scenario.
    func complete(_ scenario: inout Scenario, in system: SandboxedLab) {
        let profile = system.profile
        let testbed = system.testbed
        var rules = RecoveryRules()
        rules.mayDiffer = entry.mayDiffer
        rules.discards = entry.discards
        rules.lagging = backup.isEmpty ? entry.allowedLoss : []
        rules.skipRestart = declared.skipRestart
        rules.baselines = profile.baseline.commands.map(\.name)
        rules.targets = targets
        rules.destroyed = targets.machines
        rules.targetsOfOthers = Targets(
            joining: profile.cases.filter { $0.declared != declared }.map(\.targets))
        scenario.rules = rules
        let arranging = (prepare + inject).filter(\.arrangesLab)
        if !arranging.isEmpty {
            scenario.arrange = {
                var hasBooted = false
                for action in arranging where try await action.arrange(in: testbed) { hasBooted = true }
                guard hasBooted else { return }
                try await profile.afterBoot.run(in: testbed)
                _ = try await system.becomesHealthy(within: profile.manifest.settle * testbed.slowdown)
            }
        }
        guard !realBackups.isEmpty else { return }
        scenario.realBackups = {
            // Production's data must have no way out, not even to the hosts that other drills reach.
            try await testbed.sandbox.network.stopProxy()
            return try await system.backups.open(
                realBackups, ofProfileIn: Snapshot.original(of: profile.folderInClone ?? profile.folder))
        }
        // Production's backup lacks the clients' table, so create it again, but only after `expect` has found the data.
        guard !expect.probes.isEmpty, let findData = scenario.expect else { return }
        scenario.expect = {
            let seen = try await findData()
            for store in profile.oneLineStores { _ = try await store.run(store.prepare, in: testbed) }
            return seen
        }
    }
}
