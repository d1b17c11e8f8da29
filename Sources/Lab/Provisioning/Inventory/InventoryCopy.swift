import Basics
import Boundary
package import DrillManifest
import Foundation
import Runbooks
import StrictYAML
import Yams

/// Production's inventory, read in isolation, and the file that a sandbox gets in its place.
package struct InventoryCopy {
    package let path: String
    /// Its hosts and variables, with stand-ins for those that no commit shows.
    package private(set) var production: ProductionInventory
    /// Its files, which git may ignore.
    package let files: [String]
    /// The repository's files that Ansible Vault, SOPS or a filter of git encrypts.
    package let encrypted: [String]
    /// What is wrong with the text of its files, although Ansible has read them.
    package let mistakes: [String]
    private let tree: WorkingTree
    /// Those of its files that git ignores, or passes through a filter.
    private let privateFiles: [String]
    /// Those of its other files that differ from the last commit, each with its text there.
    private let uncommitted: [String: String?]
    private var privateVariables = PrivateVariables()
    /// The names of the private variables that have got a stand-in.
    private var hidden: Set<String> = []

    /// Has Ansible read it.
    ///
    /// - Parameter isForSandbox: Whether the copy is for a sandbox alone, and so keeps edits that are not committed.
    /// - Throws: `DrillError` if it cannot, or if no host is left to stand in for.
    package init(of path: String, configuration: String?, in tree: WorkingTree, isForSandbox: Bool = false)
        async throws
    {
        let source = InventorySource(path, in: tree.folder)
        let files = source.files(in: tree)
        let settings = AnsibleConfiguration(configuration, in: tree.folder)
        let texts = AnsibleFiles(of: tree)
        let privateFiles = source.privateFiles(in: tree)
        let uncommitted =
            isForSandbox ? [:] : tree.uncommitted(among: files.filter { !privateFiles.contains($0) })
        let yaml = try await IsolatedAnsible.with(environment: Self.environment(for: path, settings)) {
            try tree.withoutUnrelatedFolders(besides: files).copy(
                to: $0, and: files + [configuration].compactMap(\.self),
                texts: tree.unlockedTexts(among: files))
        } _: { ansible in
            do { return try await ansible.inventory(path) } catch let error as DrillError {
                let cause = texts.cause(of: error, among: files, configuration: configuration)
                guard !privateFiles.isEmpty || !uncommitted.isEmpty else { throw cause }
                throw Self.withoutText(cause, of: path, among: files)
            }
        }
        self.path = path
        self.files = files
        self.tree = tree
        self.privateFiles = privateFiles
        self.uncommitted = uncommitted
        encrypted =
            ((files + tree.paths).filter(tree.isEncrypted) + files.filter { $0.contains(".sops.") }).distinct
        production = try ProductionInventory(yaml: yaml, defaultUser: settings["remote_user"])
        mistakes = texts.mistakes(in: files)
        // Refuse a host name with a no-break space: Ansible has then read the host's variables as part of its name.
        guard !production.hosts.isEmpty, !production.machineOfHost.keys.contains(where: \.hasOddSpace) else {
            throw DrillError(mistakes.first ?? "\(path) has no host that is reached by SSH")
        }
        guard !unshownFiles.isEmpty else { return }
        let shown = try await readWithoutPrivateFiles(configuration, settings)
        privateVariables = PrivateVariables(of: production, shown: shown)
        hidden = Set(privateVariables.exposed(in: production.document).keys)
        production.document = privateVariables.hidden(in: production.document)
    }

    private var unshownFiles: [String] { privateFiles + uncommitted.keys.sorted() }

    /// An error with the place of the mistake instead of Ansible's words, which quote the lines around it.
    private static func withoutText(_ error: DrillError, of path: String, among files: [String]) -> DrillError
    {
        guard let words = error.lastSeen else { return error }
        // Ansible also tries to read an INI file as YAML, and reports that first.
        let places = words.matches(of: /([^\s']+?)(?::|': line )(\d+)/).filter {
            files.contains(String($0.1))
        }
        let place = places.last.map { "a mistake in \($0.1):\($0.2), " } ?? "an error, "
        return DrillError(
            error.what,
            lastSeen: place + "whose text may be secret; `ansible-inventory -i \(path) --list` shows it")
    }

    /// Has Ansible read the inventory again, since it does not tell from which file a variable comes.
    ///
    /// The answer is nil if the rest cannot be read without the private files.
    private func readWithoutPrivateFiles(_ configuration: String?, _ settings: AnsibleConfiguration)
        async throws -> Node?
    {
        let hosts = try Yams.serialize(node: PrivateVariables.withoutVariables(production.document))
        let real = WorkingTree.resolve(path, in: tree.folder) ?? path
        let isPrivate = privateFiles.contains(real) || uncommitted[real] == .some(nil)
        let read = isPrivate ? substitute : path
        let yaml = try await IsolatedAnsible.with(environment: Self.environment(for: read, settings)) {
            try tree.withholdingAllFiltered.withoutUnrelatedFolders(besides: files).copy(
                to: $0, and: files.filter { !privateFiles.contains($0) } + [configuration].compactMap(\.self),
                texts: uncommitted.mapValues { $0 ?? "{}\n" }.merging([substitute: hosts]) { $1 })
        } _: { ansible in
            try? await ansible.inventory(read)
        }
        try Task.checkCancellation()
        return try yaml.flatMap { try Yams.compose(yaml: $0) }
    }

    /// A place for a file that stands for the inventory, at which Ansible finds the same `group_vars`.
    private var substitute: String {
        let folder = HostFiles.isFolder("\(tree.folder)/\(path)") ? path : path.parent
        let real = WorkingTree.resolve(folder, in: tree.folder) ?? folder
        return (real.isEmpty ? "" : real + "/") + "drillctl-hosts.yml"
    }

    /// The inventory with which to read the plays, and what a copy of the tree needs for it; it has no private value.
    package func forReadingPlays() throws -> (path: String, files: [String], texts: [String: String]) {
        // Any file of variables may be decrypted at the moment, and `vars_files` may name it wherever it lies.
        let candidates = tree.paths.filter {
            $0.has(anyOf: ["vars/", "defaults/"]) || $0.contains(/\.ya?ml$/)
        }
        var texts = tree.uncommitted(among: candidates).filter { file, _ in file != path && !isList(file) }
            .mapValues { $0 ?? "{}\n" }
        guard !unshownFiles.isEmpty else { return (path, files, texts) }
        texts[substitute] = try Yams.serialize(node: production.document)
        return (substitute, [], texts)
    }

    /// Whether a file of YAML has plays or tasks, and so no variables of its own.
    private func isList(_ file: String) -> Bool {
        let text = HostFiles.text("\(tree.folder)/\(file)") ?? ""
        return text.prefixMatch(of: /(?:[ \t]*(?:#.*|---.*)?\n)*+[ \t]*-\s/) != nil
    }

    /// The private variables whose values are in the text of a copy, with their lines.
    package func variablesExposed(by copy: String) throws -> [String: Int] {
        try Yams.compose(yaml: copy).map(privateVariables.exposed) ?? [:]
    }

    /// The variables in the text of a copy whose values are nowhere in `shown`, with their lines.
    package static func variables(in copy: String, missingFrom shown: String) throws -> [String: Int] {
        try Yams.compose(yaml: copy).map { PrivateVariables().variables(in: $0, missingFrom: shown) } ?? [:]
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
        var notes = encrypted.filter { !privateFiles.contains($0) }.map {
            "\($0) is encrypted, so a sandbox has none of its variables; `vars` gives them stand-ins"
        }
        notes += mistakes
        let lists: [(String, Set<String>)] = [
            ("left out, since the manifest has no machine for them", inventory.leftOut),
            ("encrypted variables have stand-ins; `vars` gives them other values", inventory.encrypted),
            (
                "no commit shows \(unshownFiles.inWords) in clear, so these variables have stand-ins; `vars` gives them other values",
                hidden.filter { $0.wholeMatch(of: SandboxInventory.connection) == nil }
            ),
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
        // Without a digest, each sandbox gets a new copy, which has the edits. An ignored inventory allows none.
        let lacksEdits = !uncommitted.isEmpty && !hidden.isEmpty && !tree.paths(following: path).isEmpty
        let stamp =
            lacksEdits
            ? InventorySource.label + "none" : InventorySource(path, in: tree.folder).stamp(in: tree)
        let text = """
            # Production's inventory with the sandbox's addresses. Do not edit it: `drillctl init --refresh` writes it again.
            \(stamp)
            \(inventory.text)
            """
        return (text, notes)
    }
}
