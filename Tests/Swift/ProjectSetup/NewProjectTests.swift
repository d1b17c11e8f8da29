import DrillLab
import DrillManifest
import Foundation
import Gate
import Machines
import ProjectSetup
import Runbooks
import StrictYAML
import Testing

/// `drillctl init` and `validate`, with the real `ansible-inventory`.
struct NewProjectTests {
    private func problems(of repository: UsersRepository) async throws -> [String] {
        try await repository.check().problems
    }

    @Test func whatItWritesLoadsAndLeavesOnlyItsTodos() async throws {
        let repository = try UsersRepository()
        try await repository.initialize()
        let profile = try repository.profile()
        #expect(
            try profile.manifest.production.networks.map { try $0.string() }.sorted() == [
                "198.51.100.10", "198.51.100.11",
            ])
        #expect(profile.plan.hosts["front.example.org"] == profile.plan.hosts["front"])
        #expect(
            profile.playbookArguments == [
                [
                    "--inventory=drills/sandbox/inventory.yml",
                    "--extra-vars=ansible_port=22 ansible_ssh_port=22", "--", "site.yml",
                ]
            ])
        #expect(try profile.manifest.document.anyMapping()["schema"]?.int() == 4)
        // A store that the fault cannot touch would report that nothing was lost.
        #expect(profile.manifest.unfinished.count == 5)
        #expect(profile.manifest.unfinished.count { $0.message.contains("key") } == 2)
        #expect(try await problems(of: repository) == [])
        #expect(GateConfiguration.problem(in: repository.path) == nil)
        let map = try RecoveryMap(contentsOf: "\(repository.path)/RECOVERY_MAP.md")
        #expect(map.rows.map(\.drill) == ["WebIsDown"] && map.waivers.map(\.section) == ["Disk is full"])
        #expect(
            try Checkout(from: "\(repository.path)/docs", environment: [:]).chosenProfile(environment: [:])
                == "sandbox")
    }

    /// Foundation gives an empty path for it.
    @Test func `a current folder that was deleted is an error`() {
        let error = #expect(throws: DrillError.self) { try Checkout(from: "", environment: [:]) }
        #expect(error?.what == "the current folder has been deleted")
    }

    @Test func aSecondLabJoinsTheMapAndTheGate() async throws {
        let repository = try UsersRepository()
        try await repository.initialize()
        let rules = try repository.text(".gate/rules.yml").replacing("[ansible]", with: "[gitops]")
        try repository.write(rules, to: ".gate/rules.yml")
        _ = try await NewProject(named: "servers", around: repository.path).describe(
            inventory: nil, runbook: nil)
        let map = try RecoveryMap(contentsOf: "\(repository.path)/RECOVERY_MAP.md")
        #expect(map.rows.map(\.profile) == ["sandbox", "servers"])
        #expect(map.waivers.map(\.profile) == ["sandbox", "servers"])
        #expect(
            try repository.text(".gate/policy.yml").contains(
                "\n  servers:\n    ansible: [Apply, Idempotence]\n"))
        #expect(try repository.text(".gate/rules.yml").contains("classes: [ansible, gitops]"))
        #expect(GateConfiguration.problem(in: repository.path) == nil)
    }

    @Test func nothingIsOverwritten() async throws {
        let repository = try UsersRepository(UsersRepository.lab.merging(["RECOVERY_MAP.md": "mine"]) { $1 })
        let result = try await repository.initialize()
        #expect(try repository.text("RECOVERY_MAP.md") == "mine")
        #expect(result.notes.contains { $0.hasPrefix("| sandbox | Web is down |") })
        try repository.write("edited", to: "drills/sandbox/profile.yml")
        await #expect(throws: DrillError.self) { try await repository.initialize() }
        #expect(try repository.text("drills/sandbox/profile.yml") == "edited")
    }

    @Test func theManifestIsWrittenBesideOtherFiles() async throws {
        let repository = try UsersRepository(with: [
            "drills/sandbox/old-data.sh": "true", "drills/sandbox/parity.yml": "mine",
        ])
        let result = try await repository.initialize()
        #expect(result.written.contains("drills/sandbox/profile.yml"))
        #expect(result.notes.contains("drills/sandbox/parity.yml is yours, and was not changed"))
        try await repository.initialize()
        #expect(try repository.text("drills/sandbox/old-data.sh") == "true")
        #expect(try repository.text("drills/sandbox/parity.yml") == "mine")
        try repository.write("edited", to: "drills/sandbox/inventory.yml")
        await #expect(throws: DrillError.self) { try await repository.initialize() }
    }

    @Test func aDraftIsDoneOverButAnEditIsKept() async throws {
        let repository = try UsersRepository(with: [
            "other.ini": "[db]\ndb1 ansible_host=203.0.113.5\n", "db.yml": UsersRepository.play,
            "notes.md": "# Notes\n## Db is down\n```sh\ntrue\n```\n",
        ])
        try await repository.initialize()
        try repository.write("# mine", to: ".gate/policy.yml")
        _ = try await repository.project.describe(
            inventory: "\(repository.path)/other.ini", runbook: "\(repository.path)/notes.md",
            playbooks: ["\(repository.path)/db.yml"])
        let profile = try repository.profile()
        #expect(profile.manifest.machines.map(\.name) == ["db1"])
        #expect(profile.playbookArguments.map(\.last) == ["db.yml"])
        #expect(try repository.text("RECOVERY_MAP.md").contains("| Db is down |"))
        #expect(try repository.text(".gate/policy.yml") == "# mine")
        #expect(throws: (any Error).self) { try repository.text("drills/sandbox/RECOVERY.md") }
    }

    @Test func anInventoryThatIsAProgramSeesNoHomeNoIgnoredFileAndNoNetwork() async throws {
        let program = """
            #!/bin/sh
            seen=$(ls -d \(NSHomeDirectory())/.[a-z]* .env site.yml 2>/dev/null; tail -n +3 /proc/net/dev | cut -d: -f1)
            echo '{"all": {"hosts": ["web"], "vars": {"seen": "'$(echo $seen)'"}}, "_meta": {"hostvars": {}}}'
            """
        let repository = try UsersRepository(UsersRepository.lab.merging(["list": program]) { $1 })
        try repository.shell("chmod +x list")
        try repository.commit()
        _ = try await repository.project.describe(inventory: "\(repository.path)/list", runbook: nil)
        let text = try repository.text("drills/sandbox/inventory.yml")
        #expect(text.contains("seen: site.yml lo") && !text.contains("eth"), "\(text)")
    }

    @Test func aChangedVariableReachesTheSandboxWithoutARefresh() async throws {
        let repository = try UsersRepository()
        try await repository.initialize()
        try repository.write("workers: 8\n", to: "group_vars/web.yml")
        #expect(try await problems(of: repository) == [])
        #expect(
            try await repository.profile().derivedInventories()["drills/sandbox/inventory.yml"]?.contains(
                "workers: 8") == true)
        #expect(try !repository.text("drills/sandbox/inventory.yml").contains("workers: 8"))
        _ = try await repository.project.refresh()
        #expect(try await repository.profile().derivedInventories()["drills/sandbox/inventory.yml"] == nil)
        #expect(try repository.text("drills/sandbox/inventory.yml").contains("workers: 8"))
    }

    @Test func aNewHostMustBeListedAsProductions() async throws {
        let repository = try UsersRepository()
        try await repository.initialize()
        try repository.write(
            repository.text("hosts.ini") + "\n[new]\nnew ansible_host=203.0.113.9\n", to: "hosts.ini")
        #expect(try await problems(of: repository).first?.contains("has a host at 203.0.113.9") == true)
    }

    @Test func aHostWithoutAMachineAndABrokenPlaybookAreNamed() async throws {
        let repository = try UsersRepository()
        try await repository.initialize()
        try repository.write("all: {hosts: {front: {}, nas: {}}}\n", to: "drills/sandbox/inventory.yml")
        try repository.write("- hosts: all\n  roles: [absent]\n", to: "site.yml")
        let problems = try await problems(of: repository)
        try #require(problems.count == 2)
        #expect(
            problems[0].contains("nas is not one of the manifest's machines")
                && problems[1].contains("'absent'")
        )
    }

    @Test func aFileThatGitIgnoresCannotBeNamed() async throws {
        let repository = try UsersRepository()
        try await repository.initialize()
        let manifest = try repository.text("drills/sandbox/profile.yml")
        try repository.write(
            manifest.replacing("# vars: drills/sandbox/stand-ins.yml", with: "vars: .env"),
            to: "drills/sandbox/profile.yml")
        let error = #expect(throws: YAMLError.self) { try repository.profile() }
        #expect(error?.message.contains("git ignores `.env`") == true)
    }

    @Test func aCopyOfClusterLoadsWithItsRows() throws {
        let repository = try UsersRepository(["README.md": ""])
        _ = try repository.project.copy(builtIn: "cluster")
        let rows = try RecoveryMap(contentsOf: "\(repository.path)/RECOVERY_MAP.md").rows(profile: "sandbox")
        #expect(try rows.map(\.drill).sorted() == repository.profile().drills.map(\.name).sorted())
        #expect(GateConfiguration.problem(in: repository.path) == nil)
    }
}
