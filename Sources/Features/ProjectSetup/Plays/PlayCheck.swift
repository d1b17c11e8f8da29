import Boundary
package import DrillLab
import DrillManifest
import Foundation
package import Machines
import Provisioning
import StrictYAML

/// Has Ansible read a profile's inventories and playbooks, without a machine and without a network.
package struct PlayCheck {
    /// What is wrong.
    package internal(set) var problems: [String] = []
    /// The parts of the plays that could not be read, so that nothing is known about them.
    package internal(set) var unread: [String] = []
    /// Findings that may be intended, and so are not problems.
    package internal(set) var notes: [String] = []
    /// The units that the plays leave running, without `.service`.
    var startedUnits: [String] = []

    let manifest: ProfileManifest
    /// Whether the first run has yet to install the manifest's Ansible, and its roles and collections.
    private let lacks: (packages: Bool, requirements: Bool)
    private var texts: AnsibleFiles {
        let paths = manifest.files.tree.map { tree in tree.paths.filter { !tree.withheld.contains($0) } }
        return AnsibleFiles(folder: manifest.files.folder, paths: paths ?? [])
    }

    /// Runs the check with the manifest's Ansible if that is in the cache, and otherwise with the host's Ansible.
    package init(of profile: Profile, cache: Cache) async throws {
        manifest = profile.manifest
        let ansible = try profile.ansible(from: cache)
        let collections = OwnCollection.all(of: manifest)
        let hasRequirements =
            manifest.ansible.requirements != nil || collections.contains { !$0.dependencies.isEmpty }
        lacks = ansible.isComplete ? (false, false) : (!manifest.ansible.packages.isEmpty, hasRequirements)
        var inventories: [String: String] = [:]
        do { inventories = try await profile.derivedInventories() } catch { problems.append("\(error)") }
        do { problems += try await profile.exposedVariables() } catch { unread.append("\(error)") }
        try checkFiles()
        checkRelease()
        let inputs = ProvisioningInputs(of: profile)
        checkConflicts(in: inputs)
        checkProxySettings(in: inputs)
        guard !profile.inventories.isEmpty else { return }
        try await IsolatedAnsible.with(
            mounts: ansible.mounts, collections: collections, environment: ansible.environment, cache: cache
        ) { [files = manifest.files] target in
            try files.tree?.forReading.copy(to: target, texts: inventories)
                ?? FileManager.default.copyItem(atPath: files.folder, toPath: target)
        } _: { isolated in
            var broken: [String] = []
            for inventory in profile.inventories {
                do {
                    problems += try Self.problems(
                        of: inventory, in: await isolated.inventory(inventory), profile)
                } catch let error as DrillError {
                    let files = [inventory] + texts.variables(beside: inventory)
                    let configuration = manifest.ansible.configuration ?? "ansible.cfg"
                    problems.append("\(texts.cause(of: error, among: files, configuration: configuration))")
                    broken.append(inventory)
                }
            }
            var playbooks: [PlayReading.Playbook] = []
            let finished = profile.playbookArguments.filter { arguments in
                arguments.last?.hasPrefix("TODO:") == false
                    && !arguments.contains { word in broken.contains(where: word.hasSuffix) }
            }
            for arguments in finished { playbooks += try await read(arguments, with: isolated) }
            let areAll =
                playbooks.count == profile.playbookArguments.count
                && !playbooks.flatMap(\.obstacles).contains(where: \.hidesTasks)
            try checkTasks(of: playbooks, areAll: areAll, onVMs: profile.plan.playsNeedVMs)
            checkSources(of: playbooks.flatMap(\.tasks), in: inputs)
        }
        problems = problems.distinct
        unread = unread.distinct
        notes = notes.distinct
    }

    /// Checks one playbook, which is the last of its arguments, and lists its tasks.
    private mutating func read(_ arguments: [String], with ansible: IsolatedAnsible) async throws
        -> [PlayReading.Playbook]
    {
        let path = arguments.last ?? ""
        let values = arguments.compactMap { $0.wholeMatch(of: /--extra-vars=@(.+)/) }
        let wrongValues = values.compactMap { texts.mistake(inValues: String($0.1)) }
        problems += wrongValues
        guard wrongValues.isEmpty else { return [] }
        var refusal: DrillError?
        var isReadToItsEnd = false
        do {
            _ = try await ansible.output(
                of: ["ansible-playbook", "--syntax-check"] + arguments, or: "Ansible cannot read \(path)")
            isReadToItsEnd = true
        } catch let error as DrillError {
            if let missing = awaited(in: error.lastSeen ?? "") {
                unread.append(
                    "\(path) was read only in part: it needs \(missing), which the first run may install")
            } else {
                refusal = error
            }
        }
        var playbooks: [PlayReading.Playbook] = []
        var failure: DrillError?
        do {
            playbooks = try await ansible.plays(arguments, on: manifest.image.debian).playbooks
        } catch let error as DrillError {
            failure = error
        }
        let mistakes = texts.mistakes(in: [path] + playbooks.flatMap(\.files) + texts.variables(beside: path))
        if refusal == nil, failure == nil {
            let broken = playbooks.flatMap(\.obstacles).filter { $0.kind == .broken }.map { $0.file + ":" }
            notes += mistakes.filter { !broken.contains(where: $0.hasPrefix) }
        } else if !mistakes.isEmpty {
            problems += mistakes
        } else if let refusal {
            if ignoredRolesPath == nil || refusal.lastSeen?.contains(/role .* was not found/) != true {
                problems.append("\(refusal)")
            }
        } else if let failure {
            unread.append("\(path): \(failure)")
        }
        // If the syntax check has failed, its error already names the obstacle.
        for obstacle in playbooks.flatMap(\.obstacles) where !noteIfIgnored(obstacle) && refusal == nil {
            note(obstacle)
        }
        // Ansible's own check does not look into the files of `include_tasks`.
        if isReadToItsEnd, let task = playbooks.flatMap(\.tasks).first(where: { $0.runs && !$0.isInstalled })
        {
            unread.append("\(task.place): the module \(task.module) is misspelled, or not installed yet")
        }
        return playbooks
    }

    /// The module, role or playbook that Ansible reports as missing; nil unless the first run may still install it.
    private func awaited(in error: String) -> String? {
        if lacks.packages || lacks.requirements,
            let module = error.firstMatch(of: /resolve module\/action '(.*?)'/)
        {
            return "the module \(module.1)"
        }
        let part = error.firstMatch(of: /(role '.*?') was not found|(playbook: \S+) could not be found/)
        return lacks.requirements ? (part?.1 ?? part?.2).map { "the \($0)" } : nil
    }

    /// Reports an obstacle that is a file which git ignores, so that no sandbox has it; returns false for any other.
    private mutating func noteIfIgnored(_ obstacle: PlayReading.Obstacle) -> Bool {
        guard let tree = manifest.files.tree, obstacle.kind != .role || !lacks.requirements else {
            return false
        }
        if obstacle.kind == .role, let file = ignoredRolesPath {
            problems.append(
                "git ignores \(file), which has `roles_path`, so no sandbox finds your roles; "
                    + "run `git add --force \(file)`, and name that file under `ansible.config`")
            return true
        }
        let ignored = obstacle.candidates.first {
            !$0.hasPrefix("/") && FileManager.default.fileExists(atPath: "\(tree.folder)/\($0)")
        }
        guard let ignored else { return false }
        guard !isWrittenByAStep(ignored) else { return true }
        let line =
            "\(obstacle.place): git ignores \(ignored), so no sandbox gets it; "
            + "commit it, or write a stand-in with a `run` step before the plays"
        // A file that a task copies may be one that an earlier task has made.
        if obstacle.isCertain, obstacle.kind != .source { problems.append(line) } else { notes.append(line) }
        return true
    }

    /// The configuration that says where the roles are, if git ignores it.
    private var ignoredRolesPath: String? {
        try? manifest.files.tree?.ignored(matching: ["*ansible.cfg"]).first {
            AnsibleConfiguration($0, in: manifest.files.folder)["roles_path"] != nil
        }
    }

    private mutating func note(_ obstacle: PlayReading.Obstacle) {
        let place = obstacle.place
        let name = obstacle.name
        if obstacle.kind == .broken {
            problems.append(
                texts.mistakes(in: [obstacle.file]).first ?? "\(place): this is not valid YAML: \(name)")
        } else if obstacle.kind == .source || isWrittenByAStep(name) {
            return
        } else if obstacle.candidates.isEmpty {
            if obstacle.hidesTasks {
                unread.append("\(place): \(name) was not read, since its name is known only at run time")
            }
        } else if [.role, .playbook].contains(obstacle.kind), lacks.requirements {
            unread.append("\(place): \(name) was not read, since only the first run may install it")
        } else if obstacle.isCertain, !name.hasPrefix("/"), !name.hasPrefix("~") {
            problems.append(
                "\(place): there is no \(name); add it, or write it with a `run` step before the plays")
        } else if obstacle.hidesTasks {
            unread.append("\(place): \(name) was not read, since it is not there")
        }
    }

    private func isWrittenByAStep(_ path: String) -> Bool {
        manifest.provision.contains {
            (try? $0.anyMapping()["run"]?.string())?.contains(path.fileName) == true
        }
    }

    /// Reports a `parity.yml` that expects another Debian release than the machines have: every case would be unproven.
    private mutating func checkRelease() {
        let file = "\(manifest.folder)/parity.yml"
        let release = manifest.image.debian
        for here in (try? ParityManifest(contentsOf: file))?.components.compactMap(\.here) ?? []
        where here.observe == ProjectDraft.printsRelease && here.version != release {
            problems.append(
                "\(file): it expects \(here.version), but `image.debian` is \(release); make them equal")
        }
    }

    /// Reports a merge conflict in a file that no parser of ours reads, such as a script or a template.
    private mutating func checkConflicts(in inputs: ProvisioningInputs) {
        let folder = manifest.files.folder
        for path in inputs.all
        where inputs.includes(path) || "\(folder)/\(path)".hasPrefix(manifest.folder + "/") {
            let conflict = YAMLError(conflictIn: RepositoryContents.text(of: path, in: folder), file: path)
            problems += conflict.map { [$0.description] } ?? []
        }
    }

    /// Reports steps without a playbook, and links and variable files that no sandbox gets.
    private mutating func checkFiles() throws {
        for step in manifest.provision {
            guard let list = try? step.anyMapping()["ansible"]?.anyMapping()["playbook"],
                list.oneOrMany().isEmpty
            else { continue }
            problems.append("\(list.error("name the playbooks that build the lab, in their order"))")
        }
        problems += texts.mistakes(in: [manifest.ansible.requirements].compactMap(\.self))
        guard let tree = manifest.files.tree else { return }
        for link in tree.paths where tree.isLink(link) && tree.paths(following: link).isEmpty {
            if link.fileName == "ansible.cfg", ignoredRolesPath != nil { continue }
            notes.append(
                tree.leadsOutside(link)
                    ? "\(link) is a link that is absolute or leads out of the repository, so no sandbox gets it"
                    : "\(link) is a link to something that is missing or that git ignores, so it is broken in a sandbox"
            )
        }
        // The inventory's copy has stand-ins for its own variable files, so do not report those.
        let copied =
            manifest.production.inventory.map { InventorySource($0, in: tree.folder).files(in: tree) } ?? []
        let variables = try tree.ignored(matching: ["*group_vars/*", "*host_vars/*"]).filter { path in
            !copied.contains(path) && !path.contains(/(^|\/)(\.|ansible_collections\/|roles\/)/)
        }
        if !variables.isEmpty {
            notes.append(
                "git ignores \(variables.inWords), so no sandbox has those variables; give stand-ins under `vars`"
            )
        }
    }

    /// Problems that show only in Ansible's output for an inventory: a production address, or a host without a machine.
    private static func problems(of path: String, in yaml: String, _ profile: Profile) throws
        -> [String]
    {
        if let found = try profile.production().finding(in: yaml) {
            return ["\(path): \(found.token) is an address of prod (\(found.address))"]
        }
        let machines = profile.plan.hosts
        let inventory = try ProductionInventory(yaml: yaml)
        return (inventory.isLocal ? [] : inventory.hosts).filter { host in
            host.address.map { !machines.values.contains($0) }
                ?? ([host.machine] + host.aliases).allSatisfy { machines[$0] == nil }
        }.map { "\(path): \($0.address ?? $0.machine) is not one of the manifest's machines" }
    }
}
