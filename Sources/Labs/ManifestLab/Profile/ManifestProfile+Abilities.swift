package import DrillEngine
import DrillManifest
import Machines
import Runbooks

extension ManifestProfile {
    package var abilities: ProfileAbilities {
        var abilities = ProfileAbilities()
        if !manifest.logins.isEmpty {
            abilities.logins = "\(manifest.logins.map { [$0.url, $0.user, $0.password] })"
        }
        abilities.hostsDuringDrills = hostsDuringDrills
        if !manifest.buckets.isEmpty { abilities.standIns.append(.buckets) }
        if manifest.postgresHosts != nil { abilities.standIns.append(.postgres) }
        if plan.sharedFolder != nil { abilities.standIns.append(.movingVolumes) }
        if gitOps != nil, runbookSettings.replacesVaultsPod { abilities.standIns.append(.vaultsPod) }
        if gitOps != nil, runbookSettings.replacesHomeFiles { abilities.standIns.append(.homeFiles) }
        abilities.checked = { checked(cache: $0) }
        abilities.addSurveyInputs = { try addSurveyInputs(to: &$0, withBackupOf: $1) }
        return abilities
    }
}
