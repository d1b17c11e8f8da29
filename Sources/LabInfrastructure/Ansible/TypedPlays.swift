import DrillManifest
import Foundation
import StrictYAML

/// What a playbook that a runbook starts gets from `provision`; `run_ansible.py` reads it.
struct TypedPlays: Encodable {
    private let production: String?
    private let inventory: String
    private let options: [String]
    /// The options for the tags that each step of the build leaves out.
    private let skipping: [String]

    /// Nil unless the lab is built by the plays of a user's repository.
    init?(of manifest: ProfileManifest) {
        // A mistake in a step is reported where the step is decoded.
        let playbooks = manifest.provision.compactMap { try? $0.anyMapping()["ansible"] }.flatMap {
            (try? AnsiblePlaybook.all(in: $0, files: manifest.files)) ?? []
        }
        guard manifest.files.tree != nil, let first = playbooks.first else { return nil }
        let inLab = { (path: String) in "\(AnsibleSetup.lab)/\(path)" }
        production = manifest.production.inventory.map(inLab)
        inventory = inLab(first.inventory)
        skipping = first.skipping.filter { option in playbooks.allSatisfy { $0.skipping.contains(option) } }
        options = AnsiblePlaybook.options(
            withVariablesIn: playbooks.flatMap(\.variableFiles).distinct.map(inLab), of: manifest.files)
    }

    var json: String {
        get throws { String(decoding: try JSONEncoder().encode(self), as: UTF8.self) }
    }
}
