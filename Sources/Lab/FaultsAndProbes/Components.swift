package import DrillManifest
package import Provisioning
package import Runbooks
package import StrictYAML

/// An action or a probe that a manifest picks with `use:`.
protocol Component {
    /// The keys that it takes beside `use`.
    static var keys: [String] { get }

    init(_ keys: YAMLMapping, _ components: Components) throws
}

/// Turns the nodes of one manifest into actions, probes and provisioners.
package struct Components {
    package let files: ProfileFiles
    /// The names of the profile's machines.
    let machines: [String]
    /// The other host names of the machines.
    var aliases: [String] = []
    /// The machines' sandbox addresses, by the production addresses that they replace.
    var replacedAddresses: [String: String] = [:]
    /// The original folder if the files are a copy; the clones of other repositories are found beside it.
    var original: String?
    /// The name of the built-in base; nil if the manifest builds its own lab.
    var base: String?
    /// The user who logs in to the machines.
    var user = "pi"
    var runbook: RunbookFile?

    init(files: ProfileFiles, machines: [String]) {
        self.files = files
        self.machines = machines
    }

    package init(of manifest: ProfileManifest, files: ProfileFiles, original: String?, runbook: RunbookFile?)
    {
        self.init(files: files, machines: manifest.machines.map(\.name))
        aliases = manifest.machines.flatMap(\.aliases)
        replacedAddresses = manifest.addressesInFiles
        self.original = original
        base = manifest.base
        user = manifest.image.user
        self.runbook = runbook
    }

    static var actions: [String: any (Action & Component).Type] {
        [
            "machine.power-cut": PowerCutAction.self,
            "machine.restart": RestartAction.self,
            "machine.unplug": UnplugAction.self,
            "machine.hang": HangAction.self,
            "machine.destroy": DestroyAction.self,
            "file.damage": FileDamage.self,
            "data.delete": DataDeletion.self,
            "database.drop": DatabaseDrop.self,
            "claim.delete": ClaimDeletion.self,
            "cronjob.run": CronJobRun.self,
            "job.run": JobRun.self,
            "section.follow": SectionAction.self,
            "git.bad-commit": BadCommit.self,
            "vault.seal": VaultSeal.self,
            "disk.fill": DiskFill.self,
            "disk.read-only": DiskReadOnly.self,
            "disk.slow": SlowDisk.self,
            "disk.stuck": StuckDisk.self,
            "network.partition": NetworkPartition.self,
            "network.loss": NetworkLoss.self,
            "network.mtu": NetworkMTU.self,
            "dns.down": DNSDown.self,
            "memory.limit": MemoryLimit.self,
            "unit.kill": UnitKill.self,
            "container.kill": ContainerKill.self,
            "longhorn.corrupt-replica": ReplicaCorruption.self,
            "longhorn.delete-objects": VolumeObjectsDeletion.self,
        ]
    }

    static var probes: [String: any (Probe & Component).Type] {
        [
            "machine.unreachable": MachineUnreachable.self,
            "kubernetes.nodes-ready": NodesReady.self,
            "kubernetes.pods-ready": PodsReady.self,
            "kubernetes.api-down": APIDown.self,
            "kubernetes.absent": ObjectsAbsent.self,
            "argocd.synced-and-healthy": ApplicationsHealthy.self,
            "longhorn.volumes-healthy": VolumesHealthy.self,
            "longhorn.replicas-differ": ReplicasDiffer.self,
            "longhorn.replicas-identical": ReplicasIdentical.self,
            "longhorn.replicas-orphaned": ReplicasOrphaned.self,
            "longhorn.damage-detected": DamageDetected.self,
            "vault.sealed": VaultSealed.self,
            "vault.unsealed": VaultUnsealed.self,
            "http": HTTPProbe.self,
        ]
    }

    package func action(_ node: YAMLNode) throws -> any Action {
        guard let type = try self.type(of: node, "action", among: Self.actions) else {
            return try ShellCommand(node.mapping(keys: ShellCommand.keys + ["timeout"]), self)
        }
        return try type.init(node.mapping(keys: type.keys + ["use"]), self)
    }

    /// Decodes a probe; `more` lists further allowed keys, which the caller reads itself.
    package func probe(_ node: YAMLNode, more: [String] = []) throws -> any Probe {
        guard let type = try self.type(of: node, "probe", among: Self.probes) else {
            return try ShellCommand(node.mapping(keys: ShellCommand.keys + more), self)
        }
        return try type.init(node.mapping(keys: type.keys + more + ["use"]), self)
    }

    package func provisioners(_ node: YAMLNode, alsoTaking more: [String] = []) throws -> [any Provisioner] {
        let keys = try node.anyMapping()
        if keys["ansible"] != nil {
            return try AnsiblePlaybook.all(
                in: node.mapping(keys: ["ansible"] + more).require("ansible"), files: files)
        }
        if keys["git"] != nil {
            return [try GitSeed(node.mapping(keys: ["git"]).require("git"), self)]
        }
        let known = ShellCommand.keys + ["timeout", "ansible", "git"] + more
        return [try ShellCommand(node.mapping(keys: known), self)]
    }

    func machine(_ node: YAMLNode) throws -> String { try node.choice("machine", among: machines) }

    /// The machines of a key: one, a list, or `all`.
    func targets(_ keys: YAMLMapping, key: String = "target") throws -> [String] {
        let node = try keys.require(key)
        if (try? node.string()) == "all" { return machines }
        let names = try node.oneOrMany().map(machine)
        guard !names.isEmpty else { throw node.error("name at least one machine") }
        return names
    }

    /// The component that a node names; nil for a command, which has no `use`.
    private func type<Kind>(of node: YAMLNode, _ what: String, among known: [String: Kind]) throws -> Kind? {
        guard let use = try node.anyMapping()["use"] else { return nil }
        let name = try use.choice(what, among: known.keys)
        if let base, let lacking = Self.lackingInBase[String(name.prefix { $0 != "." })] {
            throw use.error("the base `\(base)` has no \(lacking)")
        }
        return known[name]
    }

    /// What a built-in base does not have, by the first word of the components that need it.
    private static let lackingInBase = [
        "longhorn": "Longhorn; to lose a volume, write `use: claim.delete`",
        "container": "Docker; to kill a pod, write `run: kubectl delete pod NAME`",
    ]
}
