import DrillEngine
import DrillLab
import DrillManifest
import Foundation
import Provisioning
import Runbooks
import Testing

@testable import ProjectSetup

/// Which section of whose file `init` drills, and what that section may use.
struct OwnRunbookTests {
    /// In these texts, `!` stands for a block with a command.
    @Test(arguments: [
        ("README.md", "# Lab\n## Installation!## Phase 2: Data restore!", "Phase2DataRestore"),
        ("docs/backups.md", "# Lab\n## Usage!### Disaster recovery!", "DisasterRecovery"),
        ("README.md", "# Lab\n## Installation!", "TheServiceIsDown"),
        ("RECOVERY.md", "# R\n## Prerequisites!## Photos\n### Restore!## Notes\n### Restore!", "Photos"),
        ("RUNBOOK.md", "# R\n## Redis is down\n### Diagnosis!### Resolution!", "RedisIsDown"),
        ("RECOVERY.md", "# R\n## Récupérer la base!## Vider `__pycache__`!", "RecupererLaBase"),
        ("RECOVERY.md", "# R\n## Über `*a*` | `[b](c)`!", "UberABC"),
    ])
    func theRecoveryIsDrilledAndTheMapIsAccepted(file: String, text: String, drill: String) async throws {
        let repository = try UsersRepository(with: [file: text.replacing("!", with: "\n```sh\nls\n```\n")])
        try await repository.initialize()
        let check = try MapCheck(
            map: RecoveryMap(contentsOf: "\(repository.path)/RECOVERY_MAP.md"),
            runbooks: ["sandbox": repository.profile().runbook()], drills: [drill: ["first case"]],
            today: Day(Date()))
        #expect(check.problems() == [])
    }

    @Test func aSectionStartsInTheRepositoryAndKnowsItsGroups() async throws {
        let repository = try UsersRepository(with: [
            "scripts/restore.sh": "true\n",
            "docs/RECOVERY.md":
                "## Down\n```sh\n./scripts/restore.sh\nsh scripts/restore.sh\nansible-playbook -i hosts.ini site.yml\n```\n",
        ])
        try await repository.initialize()
        func reasons() throws -> [String] {
            let profile = try repository.profile()
            return RunbookCheck.findings(
                runbook: try profile.runbook(), map: nil, profile: profile.checked(cache: nil)
            )
            .flatMap(\.reasons).map(\.message)
        }
        #expect(try reasons() == [])
        #expect(try repository.profile().runbookSettings.lab.groups.contains("web"))
    }

    @Test func aLargeFolderIsCopiedOnlyIfAnsibleMayNeedIt() throws {
        let repository = try UsersRepository(with: [:])
        try repository.shell("mkdir apps; cd apps; seq 501 | xargs touch")
        let tree = try WorkingTree(of: repository.path)
        #expect(tree.withoutUnrelatedFolders(besides: []).paths == ["hosts.ini", "site.yml"])
        #expect(tree.withoutUnrelatedFolders(besides: ["apps/1"]).paths == tree.paths)
    }

    @Test func theSearchEndsWhenItIsCancelled() async throws {
        let repository = try UsersRepository()
        let (tree, copy) = (try WorkingTree(of: repository.path), "\(repository.path)/.git/copy")
        await Task {
            withUnsafeCurrentTask { $0?.cancel() }
            #expect(throws: CancellationError.self) { try RepositoryContents(of: tree) }
            #expect(throws: CancellationError.self) { try tree.copy(to: copy) }
        }.value
    }
}
