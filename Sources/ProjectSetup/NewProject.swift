import Boundary
import DrillComponents
import DrillManifest
import Foundation
import Runbooks
import StrictYAML

/// Makes a user's repository a project: writes a profile, a map and the gate's files, and overwrites nothing.
package struct NewProject: Sendable {
    /// What was done.
    package struct Result: Sendable {
        /// The files that were written, relative to the repository.
        package var written: [String] = []
        /// What the user has to know or do.
        package var notes: [String] = []
    }

    private let tree: WorkingTree
    private let name: String
    private var folder: String { "drills/\(name)" }

    /// Prepares a profile of a name in the repository around a folder.
    package init(named name: String, around place: String) throws {
        guard name.wholeMatch(of: /[a-z0-9][a-z0-9-]*/) != nil else {
            throw DrillError(
                "`\(name)` cannot be a profile's name", next: "use small letters, digits and hyphens")
        }
        tree = try WorkingTree(of: WorkingTree.top(around: place))
        self.name = name
    }

    /// Describes the lab that the repository's own inventory and playbooks build.
    ///
    /// - Parameters:
    ///   - inventory: The host's path of the inventory, if it is not to be searched for.
    ///   - runbook: That of the runbook, likewise.
    package func describe(inventory: String?, runbook: String?) async throws -> Result {
        try refuseToOverwrite()
        let survey = Survey(of: tree)
        guard let source = try inventory.map(relative) ?? survey.inventories.first else {
            throw DrillError(
                "no Ansible inventory was found in \(tree.folder)", next: "name it with --inventory")
        }
        var (production, notes) = try await read(source, configuration: survey.configurations.first)
        let inventoryText = try text(of: production, from: source, notes: &notes)
        let others = survey.inventories.filter { $0 != source && !$0.hasPrefix(source + "/") }
        if inventory == nil, !others.isEmpty {
            notes.append(
                "\(source) was taken as the inventory; --inventory names another: \(others.prefix(5).joined(separator: ", "))"
            )
        }

        let found =
            try runbook.map(relative) ?? survey.runbooks.first { (try? sections(of: $0).isEmpty) == false }
        let page = found ?? "\(folder)/RECOVERY.md"
        let titles = try sections(of: found)
        guard !titles.isEmpty else { throw DrillError("\(page) has no section with a command") }
        let draft = ProjectDraft(
            name: name, survey: survey, source: source, inventory: production, runbook: page, sections: titles
        )
        var files = [
            ("\(folder)/profile.yml", draft.manifest), (draft.inventoryFile, inventoryText),
            ("\(folder)/parity.yml", draft.parity),
        ]
        if found == nil {
            files.append((page, ProjectDraft.emptyRunbook))
            notes.append("no runbook was found; write yours in \(page), or name it in the manifest")
        }
        let map = draft.map(waivedUntil: Day(Date(timeIntervalSinceNow: 90 * 86_400)))
        return try write(files, map: map, runbook: page, notes: notes)
    }

    /// Copies a built-in profile, with its rows of the map, to be changed into the user's own.
    package func copy(builtIn other: String) throws -> Result {
        try refuseToOverwrite()
        let builtIn = Checkout(path: Installation.folder)
        let source = try builtIn.folder(ofProfile: other)
        guard FileManager.default.fileExists(atPath: "\(source)/\(ProfileManifest.fileName)") else {
            throw DrillError("profile \(other) is written in Swift, and cannot be copied")
        }
        let manifest = try ProfileManifest(folder: source, name: ProfileManifest.fileName)
        let lines = try String(contentsOfFile: builtIn.recoveryMap, encoding: .utf8).split(
            separator: "\n", omittingEmptySubsequences: false)
        let rows = try RecoveryMap(contentsOf: builtIn.recoveryMap).rows(profile: other).map { row in
            "| \(name) |\(lines[row.line - 1].split(separator: "|")[1..<7].joined(separator: "|"))| - | - | - | - |"
        }
        try FileManager.default.createDirectory(
            atPath: "\(tree.folder)/drills", withIntermediateDirectories: true)
        try FileManager.default.copyItem(atPath: source, toPath: "\(tree.folder)/\(folder)")
        var result = try write(
            [], map: ProjectDraft.map(rows: rows), runbook: "\(folder)/\(manifest.runbook.path)", notes: [])
        result.written.insert("\(folder)/", at: 0)
        return result
    }

    /// Writes the sandbox's inventory again, from production's as it is now.
    package func refresh() async throws -> Result {
        let file = "\(folder)/\(ProfileManifest.fileName)"
        let manifest = try ProfileManifest(folder: "\(tree.folder)/\(folder)", name: file)
        guard let source = manifest.production.inventory, manifest.files.folder == tree.folder else {
            throw DrillError(
                "\(file) names no inventory of production",
                next: "set `root: ../..` and `production.inventory`")
        }
        let copy = "\(folder)/inventory.yml"
        guard HostFiles.text("\(tree.folder)/\(copy)")?.contains(InventorySource.label) != false else {
            throw DrillError(
                "\(copy) was not written by drillctl, and stays as it is", next: "move it away first")
        }
        var (production, notes) = try await read(source, configuration: manifest.ansible.configuration)
        let text = try text(of: production, from: source, for: manifest, notes: &notes)
        let listed = try ProdAddresses(networks: manifest.production.networks.map { try $0.string() })
        for address in production.hosts.compactMap(\.address) where listed.finding(in: address) == nil {
            notes.append("add \(address) to `production.networks` in \(file)")
        }
        try HostFiles.write(text, to: "\(tree.folder)/\(copy)")
        return Result(written: [copy], notes: notes)
    }

    private func read(_ path: String, configuration: String?) async throws -> (
        ProductionInventory, notes: [String]
    ) {
        let files = InventorySource(path, in: tree.folder).files(in: tree)
        var notes = files.filter { tree.isEncrypted($0) || $0.contains(".sops.") }.map {
            "\($0) is encrypted, so a sandbox has none of its variables: give stand-ins under `vars`"
        }
        if tree.paths(at: path).isEmpty {
            notes.append(
                "git ignores \(path): check the copy of its variables for secrets before you commit it")
        }
        let settings = AnsibleConfiguration(configuration, in: tree.folder)
        let yaml = try await IsolatedAnsible.with(environment: settings.environment(lab: IsolatedAnsible.lab))
        {
            try tree.copy(to: $0, and: files)
        } _: {
            try await $0.inventory(path)
        }
        let inventory = try ProductionInventory(yaml: yaml, defaultUser: settings["remote_user"])
        guard !inventory.hosts.isEmpty else {
            throw DrillError(
                "\(path) has no host that is reached by SSH", next: "name another one with --inventory")
        }
        return (inventory, notes)
    }

    private func text(
        of production: ProductionInventory, from source: String, for manifest: ProfileManifest? = nil,
        notes: inout [String]
    ) throws -> String {
        let inventory = try SandboxInventory(
            production, machines: manifest?.machines.map(\.name) ?? production.hosts.map(\.machine),
            user: manifest?.image.user ?? production.user,
            networks: manifest?.production.networks.map { try $0.string() } ?? [])
        if !inventory.leftOut.isEmpty {
            notes.append(
                "left out, since the manifest has no machine for them: \(inventory.leftOut.sorted().joined(separator: ", "))"
            )
        }
        if !inventory.encrypted.isEmpty {
            notes.append(
                "encrypted variables have stand-ins; `vars` gives them other values: \(inventory.encrypted.sorted().joined(separator: ", "))"
            )
        }
        return """
            # Production's inventory with the sandbox's addresses. Do not edit it: `drillctl init --refresh` writes it again.
            \(InventorySource(source, in: tree.folder).stamp(in: tree))
            \(inventory.text)
            """
    }

    /// The titles of a runbook's sections that would need a row in the map; first those that have steps.
    private func sections(of path: String?) throws -> [String] {
        var settings = RunbookSettings()
        settings.reading = .wide
        let runbook =
            try path.map { try Runbook(contentsOf: "\(tree.folder)/\($0)", settings: settings) }
            ?? Runbook(text: ProjectDraft.emptyRunbook, name: "", settings: settings)
        let map = try RecoveryMap(text: ProjectDraft.map(rows: []), name: "")
        let lines = MapCheck(map: map, runbooks: [name: runbook], drills: [:], today: Day(Date())).uncovered()
            .map(\.line)
        let open = runbook.sections.filter { lines.contains($0.line) }
        guard open.contains(where: { !$0.steps.isEmpty }) else { return [] }
        let titles = (open.filter { !$0.steps.isEmpty } + open.filter(\.steps.isEmpty)).map(\.title)
        return titles.enumerated().filter { titles.firstIndex(of: $1) == $0 }.map(\.element)
    }

    private func relative(_ path: String) throws -> String {
        let (whole, top) = (URL(filePath: path).resolvingSymlinksInPath().path, tree.folder + "/")
        guard whole.hasPrefix(top), FileManager.default.fileExists(atPath: whole) else {
            throw DrillError("there is no \(path) in the repository \(tree.folder)")
        }
        return String(whole.dropFirst(top.count))
    }

    private func refuseToOverwrite() throws {
        guard FileManager.default.fileExists(atPath: "\(tree.folder)/\(folder)") else { return }
        throw DrillError(
            "\(folder) is there already, and stays as it is", next: "name another profile with --profile")
    }

    /// Writes a profile's files, and those of the project that are not there yet.
    private func write(_ own: [(String, String)], map: String, runbook: String, notes: [String]) throws
        -> Result
    {
        let schema = HostFiles.text("\(Installation.folder)/docs/profile.schema.json")
        let files =
            own + (schema.map { [("\(folder)/profile.schema.json", $0)] } ?? []) + [
                ("RECOVERY_MAP.md", map),
                (".gate/rules.yml", GateDraft.rules(for: tree.paths, runbook: runbook)),
                (".gate/policy.yml", GateDraft.policy), ("drills/.gitignore", "/.drill-profile\n"),
                ("evidence/.gitignore", "*\n!.gitignore\n"),
            ]
        var result = Result(notes: notes)
        for (path, text) in files {
            let file = URL(filePath: "\(tree.folder)/\(path)")
            try FileManager.default.createDirectory(
                at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
            do {
                try Data(text.utf8).write(to: file, options: .withoutOverwriting)
                result.written.append(path)
            } catch let error as CocoaError where error.code == .fileWriteFileExists {
                guard path == "RECOVERY_MAP.md" else { continue }
                let rows = text.split(separator: "\n").filter { $0.hasPrefix("| \(name) |") }
                result.notes +=
                    ["RECOVERY_MAP.md stays as it is; add these rows to its tables:"] + rows.map(String.init)
            }
        }
        return result
    }
}
