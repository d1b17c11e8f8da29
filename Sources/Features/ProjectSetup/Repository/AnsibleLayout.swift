import DrillManifest
import Foundation
import Provisioning
import Runbooks

/// The Ansible setup that `drillctl init` finds in a repository: inventory, playbooks and target system, with alternatives.
struct AnsibleLayout {
    let inventory: InventoryCopy
    /// Whether the inventory is only a sample, which the user has not confirmed.
    let isSample: Bool
    let project: RepositoryContents.Project
    /// The pages that may be its runbook, the likeliest first.
    let runbooks: [String]
    /// The project's `ansible.cfg`, unless git ignores it.
    let configuration: String?
    private(set) var playbooks: PlaybookChoice
    /// The tasks of the chosen playbooks.
    private(set) var tasks: [PlayTask] = []
    /// The container images that the files of the chosen playbooks name.
    private(set) var images: [String] = []
    /// The variables that the playbooks need, and whose values are only in encrypted files.
    private(set) var secrets: [String] = []
    private(set) var servers: [OutsideServer] = []
    private(set) var system = TargetSystem()
    private(set) var ansible = AnsibleChoice()
    /// The users that Ansible logs in as; the first is the operator's default.
    private(set) var users: [String] = []
    /// Other addresses in the project's files that share a `/24` with a host.
    private(set) var neighbours: [String] = []
    /// Whether the plays install k3s, and Longhorn.
    private(set) var installs = (k3s: false, longhorn: false)
    /// What was chosen and why, and what the user has to know.
    private(set) var choices: [String] = []
    private(set) var notes: [String] = []

    /// Searches for the inventory and the playbooks, unless the user has named them.
    ///
    /// Paths are relative to the repository, and `place` is the current folder.
    init(in tree: WorkingTree, from place: String, inventory named: String?, playbooks given: [String])
        async throws
    {
        let contents = try RepositoryContents(of: tree, from: place)
        let taken = try await InventoryChoice(named: named, among: contents, in: tree)
        inventory = taken.inventory
        isSample = taken.isSample
        choices = taken.choices
        notes = taken.notes
        project = contents.project(of: inventory.path)
        runbooks = contents.runbooks(of: project)
        configuration = project.configuration.flatMap { tree.paths.contains($0) ? $0 : nil }
        playbooks = given.isEmpty ? PlaybookChoice(unread: project.playbooks) : PlaybookChoice(named: given)
        if let ignored = project.configuration, configuration == nil {
            notes.append(
                "git ignores \(ignored), so no sandbox gets it: commit it if the plays need its settings")
        }

        var logins = inventory.production.users
        let texts = AnsibleFiles(of: tree)
        let pages = given.isEmpty ? project.playbooks : given
        let mistakes = texts.mistakes(
            in: pages + pages.flatMap(texts.variables) + project.requirements.prefix(1))
        notes += mistakes
        do {
            logins += try await readPlays(given, contents, tree)
        } catch let error as DrillError {
            notes.append(mistakes.isEmpty ? "\(error)" : error.what)
        }
        try Task.checkCancellation()
        users = logins.filter(ProductionInventory.isUserName).distinct
        if users.isEmpty { users = ["admin"] }
        let files = tree.paths.filter {
            $0.isInside(project.folder) && !$0.hasSuffix(".md") && !$0.isInside("drills")
        }
        neighbours = inventory.production.neighbours(
            in: (files + inventory.files).distinct.map(contents.text))
        explainPlays()
    }

    /// Chooses the playbooks, derives the other properties from their tasks, and returns the users that they log in as.
    private mutating func readPlays(_ given: [String], _ contents: RepositoryContents, _ tree: WorkingTree)
        async throws
        -> [String]
    {
        let collections = OwnCollection.all(in: tree)
        let settings = AnsibleConfiguration(project.configuration, in: tree.folder)
        let hosts = try inventory.forReadingPlays()
        let candidates = given.isEmpty ? project.playbooks : given
        let arguments = ["--inventory=\(hosts.path)", "--"] + candidates
        let reading = try await IsolatedAnsible.with(
            collections: collections, environment: InventoryCopy.environment(for: hosts.path, settings)
        ) { [inventory] in
            try tree.withholdingAllFiltered.withoutUnrelatedFolders(besides: inventory.files + candidates)
                .copy(to: $0, and: hosts.files, texts: hosts.texts)
        } _: { ansible in
            let usual = system.release
            let first = try await ansible.plays(arguments, on: usual)
            if given.isEmpty { playbooks = PlaybookChoice(among: first.playbooks) }
            let chosen = first.playbooks.filter { playbooks.chosen.contains($0.path) }
            system = TargetSystem(
                of: chosen.flatMap(\.tasks), users: inventory.production.users + chosen.flatMap(\.users))
            return system.release == usual ? first : try await ansible.plays(arguments, on: system.release)
        }
        let chosen = reading.playbooks.filter { playbooks.chosen.contains($0.path) }
        notes += AnsibleFiles(of: tree).mistakes(in: chosen.flatMap(\.files))
        tasks = chosen.flatMap(\.tasks)
        images = chosen.flatMap(\.images)
        // The backup and restore playbooks that a runbook may run need stand-ins for their secrets too.
        let later = reading.playbooks.filter {
            RunbookChoice.isAboutRecovery($0.path) || $0.path.has("backup")
        }
        secrets = secrets(
            among: chosen.flatMap(\.missingVariables)
                + later.flatMap(\.missingVariables).filter(\.isEncrypted), contents, tree)
        await noteWhatIsNotBuilt(by: chosen)

        let declared =
            project.requirements.prefix(1).map(contents.text) + collections.flatMap(\.dependencies.keys)
        let likely = chosen.isEmpty ? reading.playbooks : chosen
        let needs = OperatorNeeds(
            of: likely.flatMap(\.tasks), filters: likely.flatMap(\.filters),
            declared: declared.joined(separator: "\n"))
        ansible = AnsibleChoice(for: likely.flatMap(\.tasks), needs: needs, python: reading.python[1])
        choices += collections.map { "collection: \($0.name) (galaxy.yml; the plays get the working tree)" }

        // A role's name shows what it installs, even if the role is not downloaded yet.
        let roles =
            tasks.map(\.file.parent.parent.fileName)
            + chosen.flatMap(\.obstacles).filter(\.hidesTasks).map(\.name)
        let found = ["k3s", "longhorn"].map { program in
            roles.contains { $0.lowercased().has(program) } || tasks.contains { $0.installs(program) }
        }
        installs = (found[0], found[1])
        return chosen.flatMap(\.users)
    }

    private mutating func noteWhatIsNotBuilt(by playbooks: [PlayReading.Playbook]) async {
        let production = inventory.production
        servers = OutsideServer.all(
            in: playbooks,
            besides: production.addresses + production.hosts.flatMap { [$0.machine] + $0.aliases })
        notes += servers.map { "\($0.finding); the plain machine `\($0.machine)` stands in for it" }
        let packages = InstalledPackages(by: tasks)
        notes += packages.withStandIns.map {
            "Debian has no \($0); \(MissingPackages.standIns[$0, default: ""]) stands in for it"
        }
        let asked =
            packages.otherSources.isEmpty ? packages.names.filter { !packages.withStandIns.contains($0) } : []
        let missing = await MissingPackages.among(asked, in: system.release)
        if !missing.isEmpty {
            notes.append(
                "Debian \(system.release) has no \(missing.inWords); give the plays Debian's name or version under `vars`, or add their task to `ansible.leaveOut`"
            )
        }
        if production.hosts.contains(where: { $0.forwarded != nil }) {
            notes += playbooks.flatMap(\.portReaders).map {
                "\($0): this task reads `ansible_port`, which is 22 on each machine of a sandbox"
            }
        }
    }

    /// The variables that get a stand-in; a stand-in overrides every other value, so those in an unencrypted file get none.
    private func secrets(
        among missing: [PlayReading.MissingVariable], _ contents: RepositoryContents, _ tree: WorkingTree
    )
        -> [String]
    {
        let plain = tree.paths.filter {
            $0.has(anyOf: ["vars/", "defaults/"]) && !$0.has(anyOf: ["example", "sample", ".sops."])
                && !tree.filtered.contains($0)
        }.map { "\n" + contents.text($0) }.joined()
        let hasEncryptedFiles = !inventory.encrypted.isEmpty || !tree.filtered.isEmpty
        return missing.filter {
            $0.isEncrypted || hasEncryptedFiles && !plain.has("\n\($0.name):")
        }
        .map(\.name).distinct
    }

    private mutating func explainPlays() {
        let chosen = playbooks.chosen.joined(separator: ", ")
        choices.append("playbooks: \(chosen.isEmpty ? "TODO" : "\(chosen) (\(playbooks.reason))")")
        if !playbooks.others.isEmpty {
            choices.append(
                "  \(chosen.isEmpty ? "choose" : "or,") with --playbook: \(playbooks.others.inWords)")
        }
        choices.append(
            "ansible-core: \(ansible.version.map { "\($0) (\(ansible.reason))" } ?? ansible.reason)")
        if let first = project.requirements.first {
            choices.append("requirements: \(first)")
            let others = Array(project.requirements.dropFirst())
            if !others.isEmpty { choices.append("  or, in `ansible.requirements`: \(others.inWords)") }
        }
        let standIn = system.derivative.map { ", as a stand-in for \($0.name) (\(system.sign))" }
        choices.append("system: Debian \(system.release)\(standIn ?? "")")
        if let family = OtherFamily(in: tasks) { choices.append("  but \(family.objection)") }
        if inventory.production.isLocal {
            choices.append("machines: `server` stands for the computer that the plays run on")
        }
        if installs.longhorn { choices.append("machines: VMs (the plays install Longhorn)") }
    }
}
