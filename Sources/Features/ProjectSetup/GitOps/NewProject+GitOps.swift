import Boundary
import DrillManifest
import Foundation
import Machines
import Provisioning
import Runbooks

extension NewProject {
    /// Whether a file of the repository looks like an Argo CD Application or ApplicationSet, in whatever encoding.
    package var hasApplications: Bool {
        tree.paths.contains { path in
            guard [".yaml", ".yml", ".json"].contains(where: path.hasSuffix), !path.hasPrefix("drills/")
            else { return false }
            let text = RepositoryContents.text(of: path, in: tree.folder)
            return text.has("repoURL")
                && (text.has("argoproj.io") || (!path.hasSuffix(".json") && text.has("repoURL:")))
        }
    }

    package var hasCharts: Bool { tree.paths.contains { $0.fileName == "Chart.yaml" } }

    /// Whether there is an Ansible inventory, from which a lab of the user's own machines can be made.
    package func hasInventory() throws -> Bool { try !RepositoryContents(of: tree).inventories.isEmpty }

    /// The pages of the whole repository that may be its runbook.
    var pagesAboutRecovery: [String] {
        get throws {
            let whole = RepositoryContents.Project(
                folder: "", playbooks: [], configuration: nil, requirements: [])
            return try RepositoryContents(of: tree).runbooks(of: whole)
        }
    }

    /// Describes the repository's Applications on a built-in base.
    package func describeApplications(on base: String, say: @escaping @Sendable (String) -> Void) async throws
        -> Result
    {
        try refuseToOverwrite()
        let tools = try await GitOps.tools(progress: BringUp(timings: Cache.standard().timings, say: say))
        say("rendering the Applications …")
        let reading = try await ApplicationsReading.of(tree, tools: tools.folder)
        guard !reading.roots.isEmpty || !reading.ofCharts.isEmpty else {
            throw DrillError(
                "no Argo CD Application and no Helm chart could be rendered in \(tree.folder)",
                lastSeen: reading.problems.isEmpty ? nil : reading.problems.joined(separator: "\n"),
                next: reading.problems.isEmpty
                    ? "add a file with the root Application that you apply in production, and run this again"
                    : "correct that, and run this again")
        }
        // Name the runbook now: the lab is saved without it, so naming it later would cost another deployment.
        let (found, skipped) = try runbooks(named: nil, among: pagesAboutRecovery)
        let draft = GitOpsDraft(
            folder: folder, reading: reading, base: base, runbook: found.first?.path,
            images: try images(of: reading), paths: tree.paths)
        let waivers = found.prefix(1).flatMap(\.procedures).map { MapDraft.waiver(name, $0.title) }
        var result = draft.result
        result.notes += skipped
        let parity = "\(BuiltInBase.fixtures)/\(BuiltInBase.oneNode)/parity.yml"
        let files = [
            (ProfileManifest.fileName, draft.manifest), (GitOps.standInsFile, draft.standIns),
            ("parity.yml", try String(contentsOfFile: parity, encoding: .utf8)), ("tools.lock", tools.lock),
            (".gitignore", "/\(GitOps.imagesFolder)/\n"),
        ]
        // This repository has no plays, so the class is `gitops`, and the rules also cover the files of the clones.
        let runbook = draft.runbook ?? "\(folder)/RECOVERY.md"
        let rules = GateDraft.rules(for: tree.paths + [SeededClone.place(of: "any")], runbook: runbook)
            .replacing("classes: [ansible]", with: "classes: [gitops]")
        try removeDraft()
        return try write(
            (files + draft.applications).map { ("\(folder)/\($0)", $1) } + [(".gate/rules.yml", rules)],
            map: ProjectDraft.map(rows: [], waivers: waivers),
            runbook: runbook,
            adding: result)
    }

    private func images(of reading: ApplicationsReading) throws -> ImagesDraft {
        func place(_ folder: String) -> String {
            folder == "." ? "." : SeededClone.place(of: folder.fileName)
        }
        var hostPaths: [String: String] = [:]
        for folder in Set(reading.repositories.values) {
            let own = try folder == "." ? tree : WorkingTree(of: "\(tree.folder)/\(folder)")
            for path in own.paths {
                hostPaths[folder == "." ? path : "\(place(folder))/\(path)"] = "\(own.folder)/\(path)"
            }
        }
        let dockerfiles = Dockerfiles(
            among: hostPaths.keys.sorted(), repositories: reading.repositories.mapValues(place))
        return ImagesDraft(of: reading.ownImages + reading.publishedImages, among: dockerfiles) {
            hostPaths[$0].flatMap(HostFiles.text)
        }
    }
}
