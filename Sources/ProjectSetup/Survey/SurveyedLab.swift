import DrillComponents
import DrillManifest
import Foundation

/// What `drillctl init` takes a repository's lab to be, and what else it could have taken.
struct SurveyedLab {
    let inventory: InventoryCopy
    /// Whether that is only a sample, which nobody has confirmed.
    private(set) var isSample = false
    let project: Survey.Project
    /// The project's `ansible.cfg`, unless git ignores it.
    let configuration: String?
    private(set) var playbooks: PlaybookChoice
    /// The tasks of the chosen playbooks.
    private(set) var tasks: [PlayTask] = []
    private(set) var ansible = AnsibleChoice()
    /// All who log in, the operator's default first.
    private(set) var users: [String] = []
    /// The addresses beside the hosts' own that the project's files name.
    private(set) var neighbours: [String] = []
    /// Whether the plays install k3s, and Longhorn.
    private(set) var installs = (k3s: false, longhorn: false)
    /// What was chosen and why, and what the user has to know.
    private(set) var choices: [String] = []
    private(set) var notes: [String] = []

    /// Finds what is not named.
    ///
    /// Paths are relative to the repository, and `place` is the current folder.
    init(in tree: WorkingTree, from place: String, inventory named: String?, playbooks given: [String])
        async throws
    {
        let survey = try Survey(of: tree, from: place)
        let taken = try await Self.firstReadable(
            named.map { [$0] } ?? survey.inventories.map(\.path), survey, tree)
        (inventory, notes) = (taken.inventory, taken.failures.map { "\($0.what), so it was passed over" })
        project = survey.project(of: inventory.path)
        configuration = project.configuration.flatMap { tree.paths.contains($0) ? $0 : nil }
        playbooks = given.isEmpty ? PlaybookChoice(unread: project.playbooks) : PlaybookChoice(named: given)
        if let ignored = project.configuration, configuration == nil {
            notes.append(
                "git ignores \(ignored), so no sandbox gets it: commit it if the plays need its settings")
        }
        explainInventory(among: survey.inventories, isNamed: named != nil)

        var logins = inventory.production.users
        do {
            logins += try await readPlays(given, survey, tree)
        } catch let error as DrillError {
            notes.append("\(error)")
        }
        users = logins.filter(ProductionInventory.isUserName).distinct
        if users.isEmpty { users = ["admin"] }
        let files = tree.paths.filter {
            $0.isInside(project.folder) && !$0.hasSuffix(".md") && !$0.isInside("drills")
        }
        neighbours = inventory.production.neighbours(in: (files + inventory.files).distinct.map(survey.text))
        explainPlays()
    }

    private static func firstReadable(_ paths: [String], _ survey: Survey, _ tree: WorkingTree) async throws
        -> (inventory: InventoryCopy, failures: [DrillError])
    {
        var failures: [DrillError] = []
        for path in paths.prefix(5) {
            do {
                let configuration = survey.project(of: path).configuration
                return (try await InventoryCopy(of: path, configuration: configuration, in: tree), failures)
            } catch let error as DrillError {
                failures.append(error)
            }
        }
        guard let first = failures.first else {
            throw DrillError(
                "no Ansible inventory was found in \(tree.folder)", next: "name it with --inventory")
        }
        let others = survey.inventories.filter { $0.path != paths[0] }.map(\.label)
        throw DrillError(
            first.what, lastSeen: first.lastSeen,
            next: "name another one with --inventory\(others.isEmpty ? "" : " (found: \(others.inWords))"); "
                + "for one that asks a cloud, save what `ansible-inventory --list --yaml` prints, and name that file"
        )
    }

    /// Chooses the playbooks and what follows from their tasks; returns the users as whom they log in.
    private mutating func readPlays(_ given: [String], _ survey: Survey, _ tree: WorkingTree) async throws
        -> [String]
    {
        let collections = OwnCollection.all(in: tree)
        let settings = AnsibleConfiguration(project.configuration, in: tree.folder)
        let arguments = ["--inventory", inventory.path] + (given.isEmpty ? project.playbooks : given)
        let reading = try await IsolatedAnsible.with(
            collections: collections, environment: settings.environment(lab: AnsibleSetup.lab)
        ) { [inventory] in
            try tree.copy(to: $0, and: inventory.files)
        } _: {
            try await $0.plays(arguments)
        }
        if given.isEmpty { playbooks = PlaybookChoice(among: reading.playbooks) }
        let chosen = reading.playbooks.filter { playbooks.chosen.contains($0.path) }
        tasks = chosen.flatMap(\.tasks)

        let dependencies = collections.flatMap(\.dependencies.keys).map { "collections: \($0)" }
        ansible = AnsibleChoice(
            for: chosen.isEmpty ? reading.playbooks.flatMap(\.tasks) : tasks, readBy: reading,
            declared: (project.requirements.prefix(1).map(survey.text) + dependencies).joined(separator: "\n")
        )
        choices += collections.map { "collection: \($0.name) (galaxy.yml; the plays get the working tree)" }

        // A role that is not downloaded yet tells by its name what it installs.
        let words =
            (tasks.flatMap { [$0.file] + $0.names + $0.arguments.values.joined() }
            + chosen.flatMap(\.obstacles).map(\.name)).map { $0.lowercased() }
        installs = (words.contains { $0.contains("k3s") }, words.contains { $0.contains("longhorn") })
        return chosen.flatMap(\.users)
    }

    private mutating func explainInventory(among candidates: [InventoryCandidate], isNamed: Bool) {
        guard !isNamed, let own = candidates.first(where: { $0.path == inventory.path }) else {
            return choices.append("inventory: \(inventory.path) (--inventory)")
        }
        isSample = own.kind == .sample
        choices.append("inventory: \(own.label)\(own.namedBy.map { " (named by \($0))" } ?? "")")
        let others = candidates.filter { $0 != own && $0.distance <= own.distance }.map(\.label)
        if !others.isEmpty { choices.append("  or, with --inventory: \(others.inWords)") }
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
        if installs.k3s || installs.longhorn {
            choices.append("machines: VMs (the plays install \(installs.longhorn ? "Longhorn" : "k3s"))")
        }
    }
}
