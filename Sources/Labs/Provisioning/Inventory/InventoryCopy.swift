import Boundary
package import DrillManifest
import Foundation
import Runbooks
import StrictYAML

/// Production's inventory, read in isolation, and the file that a sandbox gets in its place.
package struct InventoryCopy {
    package let path: String
    package let production: ProductionInventory
    /// Its files, which git may ignore.
    package let files: [String]
    /// The repository's files that Ansible Vault or SOPS has encrypted.
    package let encrypted: [String]
    /// What is wrong with the text of its files, although Ansible has read them.
    package let mistakes: [String]
    private let tree: WorkingTree

    /// Has Ansible read it.
    ///
    /// - Throws: `DrillError` if it cannot, or if no host is left to stand in for.
    package init(of path: String, configuration: String?, in tree: WorkingTree) async throws {
        let files = InventorySource(path, in: tree.folder).files(in: tree)
        let settings = AnsibleConfiguration(configuration, in: tree.folder)
        let texts = AnsibleFiles(of: tree)
        let yaml = try await IsolatedAnsible.with(environment: Self.environment(for: path, settings)) {
            try tree.withoutUnrelatedFolders(besides: files).copy(
                to: $0, and: files + [configuration].compactMap(\.self))
        } _: { ansible in
            do { return try await ansible.inventory(path) } catch let error as DrillError {
                throw texts.cause(of: error, among: files, configuration: configuration)
            }
        }
        self.path = path
        self.files = files
        self.tree = tree
        encrypted =
            ((files + tree.paths).filter(tree.isEncrypted) + files.filter { $0.contains(".sops.") }).distinct
        production = try ProductionInventory(yaml: yaml, defaultUser: settings["remote_user"])
        mistakes = texts.mistakes(in: files)
        // Refuse a host name with a no-break space: Ansible has then read the host's variables as part of its name.
        guard !production.hosts.isEmpty, !production.machineOfHost.keys.contains(where: \.hasOddSpace) else {
            throw DrillError(mistakes.first ?? "\(path) has no host that is reached by SSH")
        }
    }

    /// The variables with which Ansible reads an inventory, also a sample such as `hosts.yml.example`.
    package static func environment(for path: String, _ settings: AnsibleConfiguration) -> [String: String] {
        var values = settings.environment(lab: AnsibleSetup.lab)
        if let ending = path.fileName.firstMatch(of: /\.(?:ya?ml|json).*(\.\w+)$/)?.1 {
            values["ANSIBLE_INVENTORY_PLUGIN_EXTS"] = String(ending)
        }
        return values
    }

    /// The sandbox's file for a manifest's machines, and what the user has to know about it.
    package func rewritten(for manifest: ProfileManifest) throws -> (text: String, notes: [String]) {
        try rewritten(
            machines: manifest.machines.map(\.name),
            users: [manifest.image.user] + manifest.image.furtherUsers,
            networks: manifest.production.networks.map { try $0.string() }, spares: manifest.spareAddresses)
    }

    /// The addresses of its hosts that a manifest does not list as production's.
    package func addresses(missingFrom manifest: ProfileManifest) throws -> [String] {
        let listed = try ProdAddresses(networks: manifest.production.networks.map { try $0.string() })
        return production.addresses.filter { listed.finding(in: $0) == nil }
    }

    /// The sandbox's file, and what the user has to know about it.
    ///
    /// ``SandboxInventory`` explains the parameters.
    package func rewritten(machines: [String], users: [String], networks: [String], spares: [String: String])
        throws
        -> (text: String, notes: [String])
    {
        let groupVariables = tree.paths.filter { "/\($0)".has("/group_vars/") && !tree.isLink($0) }
            .compactMap { try? String(contentsOfFile: "\(tree.folder)/\($0)", encoding: .utf8) }
        let inventory = try SandboxInventory(
            production, machines: machines, users: users, networks: networks, spares: spares,
            groupVariables: groupVariables)
        var notes = encrypted.map {
            "\($0) is encrypted, so a sandbox has none of its variables; `vars` gives them stand-ins"
        }
        notes += mistakes
        if tree.paths(following: path).isEmpty {
            notes.append(
                "git ignores \(path): check the copy of its variables for secrets before you commit it")
        }
        let lists: [(String, Set<String>)] = [
            ("left out, since the manifest has no machine for them", inventory.leftOut),
            ("encrypted variables have stand-ins; `vars` gives them other values", inventory.encrypted),
            (
                "these hosts use the login \(users[0]), since `image.user` lacks their own user",
                Set(production.users).subtracting(users)
            ),
            (
                "replaced by \(users[0]), since a machine's user has only lowercase letters, digits, `_` and `-`",
                production.unusableUsers
            ),
            (
                "these addresses were kept, and are unreachable in the sandbox; to replace one, add it to `production.networks` and run `drillctl init --refresh`",
                inventory.kept
            ),
        ]
        notes += lists.filter { !$1.isEmpty }.map { "\($0): \($1.sorted().joined(separator: ", "))" }
        let text = """
            # Production's inventory with the sandbox's addresses. Do not edit it: `drillctl init --refresh` writes it again.
            \(InventorySource(path, in: tree.folder).stamp(in: tree))
            \(inventory.text)
            """
        return (text, notes)
    }
}
