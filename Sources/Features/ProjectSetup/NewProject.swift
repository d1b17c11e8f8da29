import Boundary
package import DrillEngine
import DrillManifest
package import Evidence
import Foundation
import Provisioning
import Runbooks
import StrictYAML

/// Makes a user's repository a project: writes a profile, a map and the gate's files, and overwrites no edit.
package struct NewProject: Sendable {
    /// What was done.
    package struct Result: Sendable {
        /// The files that were written, relative to the repository.
        package var written: [String] = []
        /// The choices that `init` has made, each followed by its alternatives.
        package var choices: [String] = []
        /// What the user has to know or do.
        package var notes: [String] = []
        /// The table of the lab's data; nil if the lab was not up.
        package var data: DataTable?
    }

    let tree: WorkingTree
    let name: String
    /// The current folder, relative to the repository.
    private let place: String
    var folder: String { "drills/\(name)" }
    /// How many Markdown files are parsed in the search for the runbook.
    private static let mostPages = 50

    /// Prepares to write the profile `name` in the repository that contains the folder `place`.
    package init(named name: String, around place: String) throws {
        guard name.wholeMatch(of: /[a-z0-9][a-z0-9-]*/) != nil else {
            throw DrillError(
                "`\(name)` cannot be a profile's name", next: "use lowercase letters, digits and hyphens")
        }
        tree = try WorkingTree(of: WorkingTree.top(around: place))
        self.name = name
        self.place = String(
            URL(filePath: place).resolvingSymlinksInPath().path.dropFirst(tree.folder.count + 1))
    }

    /// Describes the lab that the repository's own inventory and playbooks build.
    ///
    /// - Parameters:
    ///   - inventory: The host's path of the inventory; nil to search for it.
    ///   - runbook: The host's path of the runbook; nil to search for it.
    ///   - playbooks: The host's paths of the playbooks; empty to search for them.
    package func describe(inventory: String?, runbook: String?, playbooks: [String] = []) async throws
        -> Result
    {
        try refuseToOverwrite()
        if tree.paths.count > 2000 { Reporter.shared.tell("reading \(tree.paths.count) files …") }
        let lab = try await AnsibleLayout(
            in: tree, from: place, inventory: inventory.map(relative), playbooks: playbooks.map(relative))
        try Task.checkCancellation()
        let (runbooks, skipped) = try runbooks(named: runbook, among: lab.runbooks)
        let found = runbooks.first
        let page = found?.path ?? "\(folder)/RECOVERY.md"
        let headings = found?.procedures.map { $0.sections.map(\.title) } ?? [[ProjectDraft.emptySection]]
        let privateHosts = DownloadedHosts(by: [], images: lab.images).others
        let images = ImagesDraft(
            of: lab.images.filter { name in privateHosts.contains { name.hasPrefix($0) } },
            among: Dockerfiles(among: tree.paths, repositories: [tree.folder: "."])
        ) { HostFiles.text("\(tree.folder)/\($0)") }
        let sections = found?.procedures.flatMap(\.sections) ?? []
        let manualSteps = ManualStepsDraft(for: found?.isQuotable == true ? sections : [])
        let draft = try ProjectDraft(
            name: name, lab: lab, runbook: page, procedures: headings, prefaces: found?.prefaces ?? [:],
            stepRules: found?.stepRules ?? [], images: images, tools: ToolsDraft(for: sections),
            hasManualSteps: !manualSteps.items.isEmpty, paths: tree.paths)
        let hosts = lab.inventory.production.hosts
        let copy = try lab.inventory.rewritten(
            machines: hosts.map(\.machine), users: lab.users, networks: draft.networks,
            spares: SpareAddresses.of(
                draft.networks, besides: hosts.compactMap(\.address) + lab.servers.map(\.host),
                machines: hosts.count + lab.servers.count))
        var result = Result(
            choices: lab.choices + images.choices,
            notes: (lab.notes + images.questions + copy.notes + skipped).distinct)
        var files = [
            ("\(folder)/profile.yml", draft.manifest), (draft.inventoryFile, copy.text),
            ("\(folder)/parity.yml", draft.parity),
        ]
        if !lab.secrets.isEmpty {
            files.append((draft.standInsFile, draft.standIns))
            result.notes.append("\(draft.standInsFile) has made-up values for \(lab.secrets.inWords)")
        }
        if draft.hasManualSteps {
            files.append((draft.manualStepsFile, manualSteps.text()))
            result.notes.append(manualSteps.note(about: draft.manualStepsFile))
        }
        if let script = draft.preparation.script {
            files.append((draft.preparationFile, script))
            result.notes.append(
                "\(draft.preparationFile) prepares Debian for your plays; it runs before them")
        }
        if let found {
            result.choices.append("runbook: \(page)")
            if runbooks.count > 1 {
                result.choices.append("  or, with --runbook: \(runbooks[1...].map(\.path).inWords)")
            }
            result.choices += found.explanation
        } else {
            files.append((page, ProjectDraft.emptyRunbook))
            result.notes.append("no runbook was found; write yours in \(page), or name it with --runbook")
        }
        try removeDraft()
        return try write(files, map: draft.map, runbook: page, hasPlays: true, adding: result)
    }

    /// Adds probes, stores and drills to the profile; nil unless its lab is up.
    ///
    /// - Parameters:
    ///   - runbook: The host's path of the runbook of a built-in base, if it is not to be searched for.
    ///   - environment: Reads the profile as it is at that time.
    package func complete(runbook: String?, in environment: () throws -> DrillEnvironment) async throws
        -> Result?
    {
        guard var completion = try DraftCompletion(of: name, in: tree.folder),
            runbook == nil || completion.hasBase
        else { return nil }
        let pages = try completion.hasBase ? pagesAboutRecovery : []
        let (found, skipped) = try runbooks(named: runbook, among: pages)
        var result = try await completion.write(runbook: found.first, in: environment)
        result.notes += skipped
        return result
    }

    /// Copies a built-in profile, with its rows of the map, to be changed into the user's own.
    package func copy(builtIn other: String) throws -> Result {
        try refuseToOverwrite(needsWholeFolder: true)
        let builtIn = Checkout(path: Installation.folder)
        let source = try builtIn.folder(ofProfile: other)
        let manifest = try ProfileManifest(folder: source, name: ProfileManifest.fileName)
        let lines = try String(contentsOfFile: builtIn.recoveryMap, encoding: .utf8).split(
            separator: "\n", omittingEmptySubsequences: false)
        let rows = try RecoveryMap(contentsOf: builtIn.recoveryMap).rows(profile: other).map { row in
            "| \(name) |\(lines[row.line - 1].split(separator: "|")[1..<7].joined(separator: "|"))| - | - | - | - |"
        }
        try removeDraft()
        try FileManager.default.createDirectory(
            atPath: "\(tree.folder)/drills", withIntermediateDirectories: true)
        try FileManager.default.copyItem(atPath: source, toPath: "\(tree.folder)/\(folder)")
        var result = try write(
            [], map: ProjectDraft.map(rows: rows), runbook: "\(folder)/\(manifest.runbook.path)")
        result.written.insert("\(folder)/", at: 0)
        return result
    }

    /// Writes the sandbox's inventory again, from production's as it is now.
    package func refresh() async throws -> Result {
        let file = "\(folder)/\(ProfileManifest.fileName)"
        let manifest = try ProfileManifest(folder: "\(tree.folder)/\(folder)", name: file)
        guard let source = manifest.production.inventory, !source.hasPrefix("TODO"),
            manifest.files.folder == tree.folder
        else {
            throw DrillError(
                "\(file) names no inventory of production",
                next: "set `root: ../..` and `production.inventory`")
        }
        let copy = "\(folder)/inventory.yml"
        guard HostFiles.text("\(tree.folder)/\(copy)")?.contains(InventorySource.label) != false else {
            throw DrillError(
                "\(copy) was not written by drillctl, so it was not changed", next: "move it away first")
        }
        let inventory = try await InventoryCopy(
            of: source, configuration: manifest.ansible.configuration, in: tree)
        var (text, notes) = try inventory.rewritten(for: manifest)
        for address in try inventory.addresses(missingFrom: manifest) {
            notes.append("add \(address) to `production.networks` in \(file)")
        }
        let record = try DraftRecord(of: name, in: tree)
        let unedited = record.unedited
        try HostFiles.write(text, to: "\(tree.folder)/\(copy)")
        try record.save(unedited + [copy])
        return Result(written: [copy], notes: notes)
    }

    /// The runbook that the user has named, or else the pages that may be one, the likeliest first.
    func runbooks(named: String?, among pages: [String]) throws -> (
        found: [RunbookChoice], skipped: [String]
    ) {
        if let path = try named.map(relative) {
            guard let choice = try RunbookChoice(path, in: tree.folder) else {
                throw DrillError(
                    "\(path) has no section with a command",
                    next: "`drillctl runbook check \(path)` shows how it is read")
            }
            // Ignore a runbook that an earlier `init` has drafted and nobody has edited: it is written again.
            return (try DraftRecord(of: name, in: tree).unedited.contains(path) ? [] : [choice], [])
        }
        let pages = pages.filter { !$0.isInside(folder) }
        var all: [RunbookChoice] = []
        var skipped: [String] = []
        var withoutSteps: [String] = []
        for page in pages.prefix(Self.mostPages) {
            do throws(RunbookError) {
                let choice = try RunbookChoice(page, in: tree.folder)
                if let choice { all.append(choice) } else { withoutSteps.append(page) }
            } catch {
                skipped += error.problems.map {
                    "\($0)".replacing(tree.folder + "/", with: "") + "; \(page) was skipped"
                }
            }
        }
        if !withoutSteps.isEmpty {
            skipped.append("these pages have no block of commands: \(withoutSteps.inWords)")
        }
        if pages.count > Self.mostPages {
            skipped.append("these pages were not read: \(Array(pages[Self.mostPages...]).inWords)")
        }
        let byName = all.filter { RunbookChoice.isAboutRecovery($0.path) }
        return (byName + all.filter { $0.isTitledSo && !RunbookChoice.isAboutRecovery($0.path) }, skipped)
    }

    private func relative(_ path: String) throws -> String {
        let whole = URL(filePath: path).resolvingSymlinksInPath().path
        let top = tree.folder + "/"
        guard whole.hasPrefix(top), FileManager.default.fileExists(atPath: whole) else {
            throw DrillError("there is no \(path) in the repository \(tree.folder)")
        }
        return String(whole.dropFirst(top.count))
    }

    /// Throws if the profile's folder has the user's own manifest, or a drafted file that the user has edited.
    ///
    /// The user's other files, such as a script or the images, may be there before the first `init`.
    ///
    /// - Parameter needsWholeFolder: Whether to throw for those other files too.
    func refuseToOverwrite(needsWholeFolder: Bool = false) throws {
        let record = try DraftRecord(of: name, in: tree)
        let unedited = record.unedited
        let names = (try? FileManager.default.contentsOfDirectory(atPath: "\(tree.folder)/\(folder)")) ?? []
        let own = names.sorted().filter { file in
            let path = "\(folder)/\(file)"
            let isInTheWay = needsWholeFolder || file == ProfileManifest.fileName || record.has(path)
            return isInTheWay && !unedited.contains(path)
        }
        guard !own.isEmpty else { return }
        let completing =
            names.contains(ProfileManifest.fileName)
            ? "to fill in its TODOs, run `drillctl up` first; or " : ""
        throw DrillError(
            "\(folder) already exists and contains your own \(own.inWords), so it was not changed",
            next: "\(completing)move that away to start again, or name another profile with --profile")
    }

    /// Removes what an earlier `init` has written for this profile, and nobody has edited.
    func removeDraft() throws {
        for path in try DraftRecord(of: name, in: tree).unedited {
            try FileManager.default.removeItem(atPath: "\(tree.folder)/\(path)")
        }
        // `rmdir` removes the folder only if it is empty.
        rmdir("\(tree.folder)/\(folder)")
    }

    /// Writes a profile's files, and those of the project that are not there yet.
    func write(
        _ own: [(String, String)], map: String, runbook: String, hasPlays: Bool = false,
        adding known: Result = Result()
    ) throws -> Result {
        let schema = HostFiles.text("\(Installation.folder)/docs/profile.schema.json")
        let files =
            own + (schema.map { [("\(folder)/profile.schema.json", $0)] } ?? []) + [
                ("RECOVERY_MAP.md", map),
                (".gate/rules.yml", GateDraft.rules(for: tree.paths, runbook: runbook)),
                (".gate/policy.yml", GateDraft.policy(for: name, hasPlays: hasPlays)),
                ("drills/.gitignore", "/.drill-profile\n!inventory.yml\n"),
                ("evidence/.gitignore", "*\n!.gitignore\n"),
            ]
        var result = known
        let joined = try joinOtherProfiles(with: map, hasPlays: hasPlays)
        for (path, text) in files {
            let file = URL(filePath: "\(tree.folder)/\(path)")
            try FileManager.default.createDirectory(
                at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
            do {
                try Data(text.utf8).write(to: file, options: .withoutOverwriting)
                result.written.append(path)
            } catch let error as CocoaError where error.code == .fileWriteFileExists {
                if path.isInside(folder) { result.notes.append("\(path) is yours, and was not changed") }
                guard path == "RECOVERY_MAP.md", joined.isEmpty else { continue }
                let rows = text.split(separator: "\n").filter { $0.hasPrefix("| \(name) |") }
                guard !rows.isEmpty else { continue }
                result.notes +=
                    ["RECOVERY_MAP.md was not changed; add these rows to its tables:"] + rows.map(String.init)
            }
        }
        try DraftRecord(of: name, in: tree).save(result.written)
        result.written += joined
        let ignored = try tree.ignored(matching: result.written)
        if !ignored.isEmpty {
            result.notes.append("git ignores \(ignored.inWords); add them with `git add --force`")
        }
        return result
    }
}
