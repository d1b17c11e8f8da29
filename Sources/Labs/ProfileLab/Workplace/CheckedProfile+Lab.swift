import Machines
package import Runbooks

extension CheckedProfile {
    /// What the runbook check knows about the built-in profile; the programs on its machines' disks are not read.
    package static var lab: CheckedProfile {
        var profile = CheckedProfile()
        profile.bindings = Set(ProfileFolder.placeholders.keys)
        profile.variables = ["VAULT_CACERT"]
        profile.hosts =
            ServicesProfile.machines.flatMap { [$0.name, $0.address] } + [CanaryApp.name, CanaryApp.address]
        profile.operatorPrograms = .operatorSide(tools: ["bao", "vault"])
        profile.lacking = kubernetesPrograms
        return profile
    }
}
