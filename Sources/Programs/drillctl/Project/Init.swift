import ArgumentParser
import DrillEngine
import DrillLab
import DrillManifest
import Evidence
import Foundation
import ProjectSetup

/// Makes a user's repository a project.
struct Init: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Create a drill profile for the lab in this git repository.",
        discussion: """
            Finds the Ansible inventory, the playbooks, requirements.yml and the runbook, first in the \
            current folder, and prints what it chose and what else it found. Writes a commented manifest and \
            an inventory for the sandbox into drills/NAME/, and RECOVERY_MAP.md and .gate/ at the top. The \
            inventory's addresses become `production`, which no sandbox may reach. It creates the key that \
            signs evidence, unless you have one.

            After `drillctl up`, run it again. It fills in probes and stores from the running lab. Then it runs your \
            backup jobs in a scratch sandbox, follows each section that has no drill, and drafts a drill that destroys \
            all data of the service that the section restores. At the end, a table shows which job saves each \
            database, volume and data folder. Ctrl-C keeps what is drafted.

            In a repository with Argo CD Applications or Helm charts and no inventory, or with --from one-node or \
            three-nodes, it describes a cluster for `drillctl watch`. It first downloads that cluster's tools, to render your \
            charts. Each other repository of the lab gets .gate/project.yml, so that drillctl works there too.

            With --package and --sha256 it also writes the gate's workflow for Gitea or GitHub Actions, here \
            and in each clone that the profile seeds. In an existing project, it writes only these workflows.

            To choose differently, run it again with options: it replaces its own draft, but never a file that \
            you have edited. It contacts none of your hosts. The inventory is read without a network and without \
            your home folder, since an inventory can be a program.

            Examples:
              $ drillctl init
              $ drillctl init --inventory ansible/inventory --runbook docs/RECOVERY.md
              $ drillctl init --playbook base.yml --playbook apps.yml
              $ drillctl init --from cluster
              $ drillctl init --refresh
              $ drillctl init --package https://example.org/drills.deb --sha256 9f86…
            """)

    @Option(
        help: ArgumentHelp(
            "The profile's name. (default: the chosen one, or else sandbox)", valueName: "name")) var profile:
        String?
    @Option(help: ArgumentHelp("Production's inventory: a file or a folder.", valueName: "path"))
    var inventory: String?
    @Option(help: ArgumentHelp("A playbook that builds the lab. Repeat it for several.", valueName: "path"))
    var playbook: [String] = []
    @Option(help: ArgumentHelp("The runbook, in Markdown.", valueName: "path")) var runbook: String?
    @Option(
        help: ArgumentHelp(
            "Begin with a copy of this built-in profile, or with the base one-node or three-nodes.",
            valueName: "name"))
    var from: String?
    @Flag(help: "Only regenerate the sandbox's inventory, after production's has changed.") var refresh =
        false
    @Option(help: ArgumentHelp("The Debian package that the gate's workflow installs.", valueName: "url"))
    var package: String?
    @Option(help: ArgumentHelp("The digest of that package.", valueName: "digest")) var sha256: String?
    @Option(
        help: ArgumentHelp(
            "Only write a Swift test for each drill. Takes the git URL of recovery-drills.", valueName: "url")
    )
    var swiftPackage: String?

    private static let firstName = "sandbox"

    private var describesLab: Bool { inventory != nil || runbook != nil || !playbook.isEmpty }

    func validate() throws {
        let others = [from, package, profile].compactMap(\.self)
        if swiftPackage != nil, describesLab || refresh || !others.isEmpty {
            throw ValidationError("--swift-package cannot be used with other options.")
        }
        guard (package == nil) == (sha256 == nil) else {
            throw ValidationError("--package and --sha256 go together.")
        }
        if [describesLab, from != nil, refresh].count(where: \.self) > 1 || (refresh && package != nil) {
            throw ValidationError("--from and --refresh can be combined only with --profile.")
        }
    }

    func run() async throws {
        if let swiftPackage { return show(try TestPackage(of: Checkout()).write(dependingOn: swiftPackage)) }
        let package = try package.map { try GateSetup.Package(url: $0, sha256: sha256 ?? "") }
        var project = try? Checkout()
        let isNew =
            package == nil || project?.kind != .repository || describesLab || from != nil || profile != nil
        var next: String?
        if isNew {
            next = try await describe()
            project = Checkout(path: try WorkingTree.top(around: FileManager.default.currentDirectoryPath))
        }
        guard !refresh, let project else { return }
        var setup = GateSetup(of: project)
        try setup.addKey(at: SigningKey.standardPath())
        if let package {
            try setup.addWorkflows(installing: package)
        } else {
            try setup.linkClones()
            setup.offerWorkflow()
        }
        show(setup.result)
        if let next { answer("next: \(next)") }
    }

    /// Writes the profile, and returns the next step.
    private func describe() async throws -> String {
        let existing = (try? Checkout()).flatMap {
            $0.kind == .repository && !$0.profileNames.isEmpty ? $0 : nil
        }
        let name = profile ?? from ?? existing?.chosenProfile() ?? Self.firstName
        let project = try NewProject(named: name, around: FileManager.default.currentDirectoryPath)
        if from == nil, inventory == nil, playbook.isEmpty, !refresh {
            let drafted = try await Interrupt.guarding("the reading of the lab") { [runbook] in
                try await project.complete(runbook: runbook) { try DrillEnvironment(profile: name) }
            }
            if let drafted {
                show(drafted)
                let checkout = try Checkout()
                let apply =
                    "commit these files, make your edit, and run: \(checkout.advice("apply", forProfile: name))"
                guard try !checkout.profile(named: name, as: Settings(variables: [:])).manifest.drills.isEmpty
                else {
                    return apply
                }
                answer("to rehearse a change, \(apply)")
                return checkout.advice("run", forProfile: name)
            }
        }
        // A draft is replaced by one of another kind only if the user names it.
        guard profile != nil || from != nil || refresh || name == Self.firstName else {
            throw DrillError(
                "the lab of profile \(name) is not up, so nothing was drafted",
                next: "run `drillctl up` first; or, to describe a lab, name its profile with --profile")
        }
        let base = from.flatMap { BuiltInBase.machines[$0] == nil ? nil : $0 }
        let isGitOps =
            from == nil && !describesLab && !refresh && (project.hasApplications || project.hasCharts)
        if try base != nil || (isGitOps && !project.hasInventory()) {
            let earlier = existing?.chosenProfile() ?? name
            show(
                try await Interrupt.guarding("the rendering") {
                    try await project.describeApplications(on: base ?? BuiltInBase.oneNode, say: tell)
                })
            guard earlier != name else { return "drillctl watch" }
            // By default the first profile by name is used. Adding a profile must not change which one that is.
            try Checkout().remember(profile: earlier)
            return "drillctl watch --profile \(name)"
        }
        if isGitOps {
            tell(
                "there are also Argo CD Applications or charts; for a cluster with only those: drillctl init --from \(BuiltInBase.oneNode)"
            )
        }
        let result = try await Interrupt.guarding("the reading of the lab") { [self] in
            if let from { return try project.copy(builtIn: from) }
            return try await refresh
                ? project.refresh()
                : project.describe(inventory: inventory, runbook: runbook, playbooks: playbook)
        }
        show(result)
        return "drillctl validate"
    }

    private func show(_ result: NewProject.Result) {
        for choice in result.choices { answer(choice.withoutControls) }
        for path in result.written { answer("wrote \(path)") }
        if let text = result.data?.text { answer("\n\(text)\n") }
        for note in result.notes { tell(note.withoutControls) }
    }
}
