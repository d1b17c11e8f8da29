import ArgumentParser
import DrillKit
import Evidence
import Foundation
import ProjectSetup

/// Makes a user's repository a project.
struct Init: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Describe the lab of the git repository here, so that it can be drilled.",
        discussion: """
            Finds the Ansible inventory, the playbooks, requirements.yml and the runbook, first in the current \
            folder, and prints what it chose and what else it found. Writes a commented \
            manifest and an inventory for the sandbox into drills/NAME/, and RECOVERY_MAP.md and .gate/ at the \
            top. The inventory's addresses become `production`, which no sandbox may reach.

            To choose differently, run it again with options: it replaces its own draft, but never a file that \
            you have edited. It contacts no host. The inventory is read without a network and without \
            your home folder, since an inventory can be a program.

            Examples:
              $ drillctl init
              $ drillctl init --inventory ansible/inventory --runbook docs/RECOVERY.md
              $ drillctl init --playbook base.yml --playbook apps.yml
              $ drillctl init --from cluster
              $ drillctl init --refresh
            """)

    @Option(help: ArgumentHelp("The new profile's name. (default: sandbox)", valueName: "name")) var profile:
        String?
    @Option(help: ArgumentHelp("Production's inventory: a file or a folder.", valueName: "path"))
    var inventory: String?
    @Option(help: ArgumentHelp("A playbook that builds the lab. Repeat it for several.", valueName: "path"))
    var playbook: [String] = []
    @Option(help: ArgumentHelp("The runbook, in Markdown.", valueName: "path")) var runbook: String?
    @Option(help: ArgumentHelp("Begin with a copy of this built-in profile instead.", valueName: "name"))
    var from: String?
    @Flag(help: "Only write the sandbox's inventory again, after production's has changed.") var refresh =
        false

    func validate() throws {
        if [inventory != nil || runbook != nil || !playbook.isEmpty, from != nil, refresh].count(
            where: \.self) > 1
        {
            throw ValidationError("--from and --refresh go with no other option but --profile.")
        }
    }

    func run() async throws {
        let name = try profile ?? (refresh ? Checkout().chosenProfile() : from ?? "sandbox")
        let project = try NewProject(named: name, around: FileManager.default.currentDirectoryPath)
        let result = try await Interrupt.guarding("the reading of the inventory") { [self] in
            if let from { return try project.copy(builtIn: from) }
            return try await refresh
                ? project.refresh()
                : project.describe(inventory: inventory, runbook: runbook, playbooks: playbook)
        }
        for choice in result.choices { answer(choice.withoutControls) }
        for path in result.written { answer("wrote \(path)") }
        for note in result.notes { tell(note.withoutControls) }
        if !refresh { answer("next: drillctl validate") }
    }
}
