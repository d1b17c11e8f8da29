import DrillManifest
package import Machines
import Provisioning
package import Runbooks

extension Profile {
    /// What the runbook check knows: hosts, variables and, if a checkpoint is cached, programs; nothing is built or fetched.
    package func checked(cache: Cache?) -> CheckedProfile {
        var profile = CheckedProfile()
        let beside: [String] =
            manifest.serversBeside.map { $0.key.isAddress ? $0.value : $0.key }
            + manifest.buckets.map { "\($0.name).\($0.host)" }
        profile.hosts =
            plan.machines.flatMap { [$0.name, $0.address] } + manifest.machines.flatMap(\.aliases)
            + hostsDuringDrills + beside
            // Accept all of production's names: which have an Ingress is known only once the charts are deployed.
            + (gitOps == nil ? [] : manifest.production.names)
        profile.variables = Set(operatorSide.environment.keys)
        let programs = cache.flatMap(ProgramList(of: manifest).read)
        let named = manifest.tools.filter { $0.users.contains(.operator) && !$0.isForPlans }.map(\.programs)
        let tools = programs?.tools ?? (named.contains(nil) ? nil : named.flatMap { $0 ?? [] })
        profile.operatorPrograms = tools.map(ProgramSet.operatorSide)
        profile.machinePrograms = programs?.machines
        profile.machineFiles = programs?.files
        profile.operatorFolders = OperatorSide.folders
        profile.hasBase = gitOps != nil
        profile.labFolder = manifest.files.folder
        for drill in manifest.drills {
            for one in drill.cases { profile.mustReport[drill.name, default: [:]][one.name] = one.mustReport }
        }
        return profile
    }
}
