package import DrillManifest
import Machines
import Runbooks

extension Profile {
    /// The stand-ins that every verdict lists together with those of `parity.yml`.
    package var standIns: [ParityManifest.Component] {
        var standIns: [ParityManifest.Component] = []
        if !manifest.buckets.isEmpty { standIns.append(.buckets) }
        if manifest.postgresHosts != nil { standIns.append(.postgres) }
        if plan.sharedFolder != nil { standIns.append(.movingVolumes) }
        if gitOps != nil, runbookSettings.replacesVaultsPod { standIns.append(.vaultsPod) }
        if gitOps != nil, runbookSettings.replacesHomeFiles { standIns.append(.homeFiles) }
        return standIns
    }
}
