package import Boundary
package import DrillManifest
package import FaultsAndProbes
import Foundation
import Ledger
package import Machines
package import Operator
import PinnedTools
package import Provisioning
package import Runbooks
import StrictYAML

/// Describes one lab: how it is built, its drills, and the runbook that recovers it.
///
/// It is made of a folder with a `profile.yml`, and never changes.
package final class Profile: Sendable {
    /// Its name in RECOVERY_MAP.md and in verdicts.
    package let name: String
    package let manifest: ProfileManifest
    /// Its files, with the clones that it seeds.
    package let profileFiles: ProfileFiles
    private let source: RunbookFile
    package let operatorSide: OperatorSide
    let networks: [String]
    /// The capabilities that its plays need, and so all its cases.
    let needs: Set<Capability>
    let steps: [ProvisioningStep]
    /// The provisioners of all steps, preceded by the one that adds the machines' further disks.
    let provisioners: [any Provisioner]
    let afterDeployment: [ShellCommand]
    let afterBoot: [any Action]
    package let health: HealthCheck
    /// The command that prints what explains a failure.
    let logs: ShellCommand?
    let baseline: ManifestBaseline
    let stores: [StoreClientPlan]
    let oneLineStores: [MachineStore]
    package let cases: [ManifestCase]
    package let gateSettings: [GateSettings]
    package let changes: [ManifestChange]
    /// What deploys it on the built-in base; nil if it builds its own lab.
    package let gitOps: GitOps?
    package let imageSources: [ImageSource]
    package let pulledImages: PulledImages
    /// The images of these sources and of `apply --image`; empty until ``withImages(from:progress:given:)`` has built them.
    package let images: [OwnImage]
    /// If a change is applied to its lab, the profile's folder in the user's own clone; otherwise nil.
    ///
    /// The git settings of that clone name the real backups.
    let folderInClone: String?

    /// Decodes everything that a manifest names, so that a mistake shows before anything starts.
    ///
    /// - Parameters:
    ///   - collections: The host's folder in which Ansible finds the guard.
    ///   - otherRunbook: A runbook to drill in place of the profile's, or a YAML file with a `runbook` key of its own.
    ///   - original: If the profile's files are a copy, their original folder.
    ///   - clones: By the name of a seeded clone, a folder to take in its place.
    /// - Throws: `YAMLError` with file and line.
    package init(
        name: String, manifest: ProfileManifest, collections: String, otherRunbook: String? = nil,
        original: String? = nil, clones: [String: String] = [:]
    ) throws {
        self.name = name
        self.manifest = manifest
        profileFiles = try manifest.files.withClones(of: manifest, original: original, copies: clones)
        let original = Snapshot.original(of: original ?? manifest.files.folder)
        source = try Self.runbook(of: manifest, or: otherRunbook)
        operatorSide = OperatorSide(manifest: manifest, collections: collections)
        networks = try manifest.production.networks.map { node in
            let network = try node.string()
            do { _ = try ProdAddresses(networks: [network]) } catch { throw node.error("\(error)") }
            return network
        }
        let components = Components(of: manifest, files: profileFiles, original: original, runbook: source)
        let withDisks = manifest.machines.filter { !$0.disks.isEmpty }
        let needs = Set(try manifest.needs.map { try $0.choice("capability", of: Capability.self) })
            .union(withDisks.isEmpty ? [] : [.ownKernel])
        self.needs = needs
        steps = try manifest.provision.map {
            try ProvisioningStep($0, components, configuration: manifest.ansible.configuration)
        }
        provisioners =
            (withDisks.isEmpty ? [] : [LoopDisks(machines: withDisks)]) + steps.flatMap(\.provisioners)
        afterDeployment = try manifest.afterDeployment.map {
            try ShellCommand($0.mapping(keys: ShellCommand.keys + ["timeout"]), components)
        }
        afterBoot = try manifest.afterBoot.map(components.action)
        health = HealthCheck(probes: try manifest.probes.map { ($0.key, try components.probe($0.value)) })
        baseline = try ManifestBaseline(manifest.baseline, components)
        stores = try manifest.stores.map { try StoreClientPlan($0, components) }
        oneLineStores = try manifest.stores.compactMap { entry in
            let keys = try entry.value.anyMapping()
            return try MachineStore.Kind(of: keys).map { try MachineStore($0, keys, components) }
        }
        cases = try manifest.drills.flatMap { drill in
            try drill.cases.map {
                try ManifestCase($0, drill: drill, needs: needs, components: components)
            }
        }
        gateSettings = try manifest.gates.map { try GateSettings($0, components) }
        changes = try manifest.changes.map { try ManifestChange($0, components: components) }
        logs = try manifest.logs.map { try ShellCommand($0.mapping(keys: ShellCommand.keys), components) }
        gitOps = try manifest.gitOps.map {
            try GitOps($0, of: manifest, files: components.files, original: original)
        }
        imageSources = try ImageSource.all(in: manifest, files: profileFiles, original: original)
        pulledImages = PulledImages(of: manifest, original: original)
        images = []
        folderInClone = nil
        _ = try Downloads(of: manifest)
        for inventory in inventories {
            try Inventory.check(path: "\(manifest.files.folder)/\(inventory)", prod: production())
        }
    }

    init(copying other: Profile, images: [OwnImage], folderInClone: String?) {
        name = other.name
        manifest = other.manifest
        profileFiles = other.profileFiles
        source = other.source
        operatorSide = other.operatorSide
        networks = other.networks
        needs = other.needs
        steps = other.steps
        provisioners = other.provisioners
        afterDeployment = other.afterDeployment
        afterBoot = other.afterBoot
        health = other.health
        logs = other.logs
        baseline = other.baseline
        stores = other.stores
        oneLineStores = other.oneLineStores
        cases = other.cases
        gateSettings = other.gateSettings
        changes = other.changes
        imageSources = other.imageSources
        pulledImages = other.pulledImages
        var gitOps = other.gitOps
        gitOps?.settings.images = images
        self.gitOps = gitOps
        self.images = images
        self.folderInClone = folderInClone
    }

    /// The same profile as the base of a change that leads to another one.
    package func asBase(of changed: Profile) -> Profile {
        Profile(copying: self, images: images, folderInClone: changed.folder)
    }

    /// Why no drill may reboot its lab, which is so known not to survive that; nil if one may.
    package var skipRestart: String? {
        let reasons = cases.map(\.declared.skipRestart)
        return reasons.contains(nil) ? nil : reasons.first ?? nil
    }

    /// Whether a change is applied to its lab, so that its surveys read more.
    package var isBaseOfChange: Bool { folderInClone != nil }

    /// The file of the runbook that is drilled.
    package var runbookPath: String { source.path }
    /// The settings with which that runbook is read.
    package var runbookSettings: RunbookSettings { source.settings }

    package var playbooks: [AnsiblePlaybook] { provisioners.compactMap { $0 as? AnsiblePlaybook } }

    /// The inventories of its plays, relative to its files.
    package var inventories: [String] {
        let ofChanges = changes.flatMap(\.steps).compactMap { $0 as? AnsiblePlaybook }
        return Set((playbooks + ofChanges).map(\.inventory)).sorted()
    }

    /// The arguments of `ansible-playbook` for each playbook; the playbook's path is the last argument.
    package var playbookArguments: [[String]] { playbooks.map(\.arguments) }

    /// The mounts and variables that the operator's Ansible needs, and whether all of it has been downloaded.
    package func ansible(from cache: Cache) throws -> (
        mounts: [Mount], environment: [String: String], isComplete: Bool
    ) {
        let installed = try operatorSide.ansible.mount(from: cache)
        return (
            [Mount(source: operatorSide.collections, target: "/collections")]
                + [installed].compactMap(\.self),
            operatorSide.environment, installed != nil || !operatorSide.ansible.hasDownloads
        )
    }

    private static func runbook(of manifest: ProfileManifest, or other: String?) throws -> RunbookFile {
        var own = manifest.runbook
        own.replacedAddresses = manifest.replacedAddresses
        let path =
            manifest.hasRunbook
            ? "\(manifest.files.folder)/\(own.path)" : "\(BuiltInBase.fixtures)/NO_RUNBOOK.md"
        guard let other else { return RunbookFile(path: path, settings: own) }
        let file = URL(filePath: other)
        guard ["yml", "yaml"].contains(file.pathExtension) else {
            return RunbookFile(path: other, settings: own.lent(from: path, to: other))
        }
        let files = ProfileFiles(folder: file.deletingLastPathComponent().path)
        let document = try YAMLNode(contentsOf: other)
        var settings = try files.runbook(document.anyMapping().require("runbook"), near: document)
        settings.inheritLab(from: own)
        return RunbookFile(path: "\(files.folder)/\(settings.path)", settings: settings)
    }

    /// The hosts outside the sandbox that the lab may reach during a drill; a name may have wildcards.
    package var hostsDuringDrills: [String] { manifest.downloads?.duringDrills.map(\.host) ?? [] }
    package var folder: String { manifest.folder }
    /// Its machines, with their addresses.
    package var plan: LabPlan { ManifestProvisioning(self).plan }
    /// The name of the provider that runs the lab unless the user chooses another one.
    package var defaultProvider: String { needs.isEmpty ? manifest.provider : "qemu" }

    package var drills: [DrillDefinition] {
        let fails =
            "a step fails, a probe (\(health.probes.map(\.name).joined(separator: ", "))) fails "
            + "afterwards, or more acknowledged writes are gone than the case allows"
        return manifest.drills.map { drill in
            DrillDefinition(
                name: drill.name, breaks: drill.breaks, fails: fails,
                cases: cases.map(\.declared).filter { $0.drill == drill.name })
        }
    }

    package func runbook() throws -> Runbook { try source.read() }

    /// Reads what the simulated operator does at each manual step.
    package func manualSteps() throws -> HumanTable {
        guard let file = manifest.operatorSide.manualSteps else { return .empty }
        return try HumanTable(
            yaml: String(contentsOfFile: "\(manifest.files.folder)/\(file)", encoding: .utf8), name: file)
    }

    /// The addresses that no sandbox may reach.
    package func production() throws -> ProdAddresses { try ProdAddresses(networks: networks) }

    /// Throws for the first TODO under `probes`, `stores` or `drills` if `ofDrills`, or else for the first one elsewhere.
    package func refuseUnfinished(ofDrills: Bool) throws {
        let all = try manifest.document.anyMapping()
        let lines = Set(["probes", "stores", "drills"].flatMap { all[$0]?.leaves ?? [] }.map(\.line))
        guard let first = manifest.unfinished.first(where: { lines.contains($0.line ?? 0) == ofDrills })
        else {
            return
        }
        let more =
            ofDrills
            ? ", or run `drillctl up` and then `drillctl init`" : "; `drillctl validate` lists the others"
        throw DrillError(
            "\(first)", next: "fill it in\(more)")
    }

    /// The secrets in a sandbox's or a checkpoint's secret store, and those that the profile gives, by name.
    package func secrets(in folder: String) throws -> [String: String] {
        try SecretStore(folder: folder).secrets().merging(manifest.secrets) { stored, _ in stored }
    }

    /// Returns the lab in a sandbox of this profile, without contacting it.
    package func system(in sandbox: Sandbox) throws -> any RunningLab {
        SandboxedLab(profile: self, testbed: try testbed(in: sandbox))
    }

    /// Where the profile's commands run in a sandbox.
    package func testbed(in sandbox: Sandbox) throws -> Testbed {
        try operatorSide.testbed(in: sandbox, slowdown: sandbox.provider.slowdown).with {
            if gitOps != nil { $0.mounts += GitOps.mounts }
        }
    }
}
