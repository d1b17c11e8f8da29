import DrillManifest
import Foundation
import StrictYAML

/// The settings of `provision` that also apply when a runbook step runs a playbook; `run_ansible.py` reads them.
struct TypedPlays: Encodable {
    private let production: String?
    /// The paths of production's inventory and of the files in it; nil if git ignores it and this clone lacks it.
    private let productionPaths: [String]?
    private let inventory: String
    /// What the sandbox has put into `ANSIBLE_CONFIG`; production has no such variable.
    private let configuration: String
    private let options: [String]
    /// The `--skip-tags` options that all playbooks of the build have.
    private let skipping: [String]

    /// Nil unless the lab is built by the plays of a user's repository.
    init?(of manifest: ProfileManifest) {
        // A mistake in a step is reported where the step is decoded.
        let playbooks = manifest.provision.compactMap { try? $0.anyMapping()["ansible"] }.flatMap {
            (try? AnsiblePlaybook.all(in: $0, files: manifest.files)) ?? []
        }
        guard let tree = manifest.files.tree, let first = playbooks.first else { return nil }
        let inLab = { (path: String) in "\(AnsibleSetup.lab)/\(path)" }
        production = manifest.production.inventory.map(inLab)
        productionPaths = manifest.production.inventory.flatMap { Self.paths(at: $0, in: tree) }?.map(inLab)
        inventory = inLab(first.inventory)
        configuration = inLab(manifest.ansible.configuration ?? "ansible.cfg")
        skipping = first.skipping.filter { option in playbooks.allSatisfy { $0.skipping.contains(option) } }
        options = AnsiblePlaybook.options(
            withVariablesIn: playbooks.flatMap(\.variableFiles).distinct.map(inLab), of: manifest.files)
    }

    private static func paths(at inventory: String, in tree: WorkingTree) -> [String]? {
        let path = "\(tree.folder)/\(inventory)"
        guard FileManager.default.fileExists(atPath: path) else { return tree.ignores(inventory) ? nil : [] }
        let inside = (try? FileManager.default.subpathsOfDirectory(atPath: path)) ?? []
        return [inventory] + inside.filter { !$0.contains(/(group|host)_vars/) }.map { "\(inventory)/\($0)" }
    }

    var json: String {
        get throws { String(decoding: try JSONEncoder().encode(self), as: UTF8.self) }
    }
}
