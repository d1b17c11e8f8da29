import DrillLab
import DrillManifest
import Foundation
import Runbooks
import StrictYAML
import TestSupport
import Testing

@testable import ProjectSetup
@testable import Provisioning

/// Which inventory and playbooks `drillctl init` takes, and what it says about the others.
@Suite(.slow) struct ChoiceTests {
    private let hosts = UsersRepository.hosts
    private let play = UsersRepository.play

    private func playbooks(of repository: UsersRepository) throws -> [String] {
        try repository.profile().playbookArguments.compactMap(\.last)
    }

    @Test func theInventoryOfAnIgnoredConfigurationComesBeforeASample() async throws {
        let repository = try UsersRepository([
            ".gitignore": "ansible.cfg\ninventory/mine/\n", "site.yml": play,
            "ansible.cfg": "[defaults]\ninventory = inventory/mine/hosts.ini\n",
            "inventory/mine/hosts.ini": hosts, "inventory/sample/hosts.ini": "[web]\n203.0.113.1\n",
        ])
        let result = try await repository.initialize()
        #expect(try repository.profile().manifest.production.inventory == "inventory/mine/hosts.ini")
        #expect(
            result.choices.prefix(2) == [
                "inventory: inventory/mine/hosts.ini (named by ansible.cfg)",
                "  or, with --inventory: inventory/sample/hosts.ini (a sample)",
            ])
        #expect(result.notes.contains { $0.hasPrefix("git ignores ansible.cfg") })
    }

    @Test func aSampleAloneIsATodo() async throws {
        let repository = try UsersRepository(["example.hosts.ini": hosts, "site.yml": play])
        try await repository.initialize()
        let todos = try repository.profile().manifest.unfinished.map(\.message)
        #expect(todos.contains { $0.contains("example.hosts.ini seems to be a sample") })
    }

    @Test func anIgnoredInventoryIsFoundThoughItsSettingHasCapitals() async throws {
        let repository = try UsersRepository([
            ".gitignore": "/lab\n", "ansible.cfg": "[defaults]\nINVENTORY = lab\n", "lab": hosts,
            "site.yml": play,
        ])
        try await repository.initialize()
        #expect(try repository.profile().manifest.production.inventory == "lab")
    }

    @Test func theSandboxsInventoryIsNotIgnoredWithProductions() async throws {
        let repository = try UsersRepository([
            ".gitignore": "inventory.yml\n", "ansible.cfg": "[defaults]\ninventory = inventory.yml\n",
            "inventory.yml": "all:\n  hosts:\n    web1: {ansible_host: 198.51.100.11}\n", "site.yml": play,
        ])
        try await repository.initialize()
        #expect(try WorkingTree(of: repository.path).paths.contains("drills/sandbox/inventory.yml"))
        #expect(try await repository.check().problems == [])
    }

    @Test(arguments: [false, true])
    func aCloudsInventoryGivesWayToAWrittenOne(isConfigured: Bool) async throws {
        let cloud = "inventories/aws/aws_ec2.yml"
        let repository = try UsersRepository([
            cloud: "plugin: aws_ec2\n", "inventories/local/inventory": hosts, "site.yml": play,
            "ansible.cfg": isConfigured ? "[defaults]\ninventory = \(cloud)\n" : "",
        ])
        let result = try await repository.initialize()
        #expect(try repository.profile().manifest.production.inventory == "inventories/local/inventory")
        #expect(result.choices[1].contains(cloud))
        #expect(result.notes.contains { $0.hasPrefix("Ansible cannot read \(cloud)") } == isConfigured)
    }

    @Test func aCloudsInventoryAloneSaysWhatToDo() async throws {
        let repository = try UsersRepository(["inventory/aws_ec2.yml": "plugin: aws_ec2\n", "site.yml": play])
        let error = await #expect(throws: DrillError.self) { try await repository.initialize() }
        #expect(error?.next?.contains("--inventory") == true)
    }

    @Test func playbooksThatCannotBeToldApartAreATodo() async throws {
        let repository = try UsersRepository(["hosts.ini": hosts, "nas.yml": play, "permissions.yml": play])
        try await repository.initialize()
        let todo = try #require(repository.profile().manifest.unfinished.first)
        #expect(todo.message.hasSuffix("Found: nas.yml, permissions.yml"))
        #expect(try await repository.check().problems == [])

        let written = try #require(
            repository.text("drills/sandbox/profile.yml").firstMatch(of: /playbook: .*/))
        try repository.editManifest(String(written.0), to: "playbook: []")
        #expect(try await repository.check().problems.first?.contains("name the playbooks") == true)
    }

    @Test func aPlaybookThatMakesTheServersGivesWayToTheOneThatItImports() async throws {
        let repository = try UsersRepository([
            "hosts.ini": hosts, "configure.yml": play, "reset.yml": play, "old.yml": "- hosts: gone\n",
            "provision.yml": "- hosts: localhost\n  tasks: []\n- import_playbook: configure.yml\n",
        ])
        let result = try await repository.initialize()
        #expect(try playbooks(of: repository) == ["configure.yml"])
        #expect(
            result.choices.contains(
                "  or, with --playbook: old.yml (matches no host), provision.yml (seems to create the servers), "
                    + "reset.yml (seems to be maintenance)"), "\(result.choices)")
    }

    @Test func numberedPlaybooksRunInTheirOrderAndFilesAboveThemAreFound() async throws {
        let folder = "ansible/acme/factory"
        let repository = try UsersRepository([
            "\(folder)/inventory/hosts.yml": "pis:\n  hosts:\n    pi1: {ansible_host: 198.51.100.1}\n",
            "\(folder)/playbooks/1_system.yml": "---\n- import_playbook: system/main.yml\n",
            "\(folder)/playbooks/system/main.yml": play, "\(folder)/playbooks/10_backup.yml": play,
            "\(folder)/playbooks/2_tools.yml": "- name: Tools\n  hosts: localhost\n",
            "\(folder)/playbooks/99_reset.yml": play, "\(folder)/roles/a/tests/site.yml": play,
            "ansible/requirements.yml": "collections: []\n", "docs/recovery.md": "words",
            "docs/disaster.md": "# Down\n## It is down\n```sh\nls\n```\n",
        ])
        try await repository.initialize()
        #expect(
            try playbooks(of: repository).map(\.fileName) == ["1_system.yml", "2_tools.yml", "10_backup.yml"])
        let manifest = try repository.profile().manifest
        #expect(manifest.ansible.requirements == "ansible/requirements.yml")
        #expect(manifest.runbook.path == "docs/disaster.md")
    }

    @Test(arguments: [("shop", "shop"), ("shop/inventories", "shop"), ("", "alpha")])
    func allFilesComeFromTheProjectOfTheCurrentFolder(place: String, project: String) async throws {
        let repository = try UsersRepository([
            "alpha/inventory": "[a]\n203.0.113.1\n", "alpha/site.yml": play, "shop/site.yml": play,
            "shop/ansible.cfg": "[defaults]\nroles_path = roles\n", "shop/inventories/local/inventory": hosts,
        ])
        _ = try await NewProject(named: "sandbox", around: "\(repository.path)/\(place)")
            .describe(inventory: nil, runbook: nil)
        let manifest = try repository.profile().manifest
        #expect(manifest.production.inventory?.isInside(project) == true)
        #expect(try playbooks(of: repository) == ["\(project)/site.yml"])
        #expect(manifest.ansible.configuration == (project == "shop" ? "shop/ansible.cfg" : nil))
    }

    @Test(arguments: [
        (10, "apt", "2.17.14"), (11, "apt", "2.19.15"), (13, "apt", "2.19.15"), (11, "include", "2.15.13"),
    ])
    func ansibleIsTheNewestThatAllHostsRunAndThePlaysAllow(python: Int, module: String, version: String) {
        let task = PlayTask(
            file: "", line: 1, names: [], module: module, collection: "", isInstalled: true, runs: true,
            arguments: [:])
        let needs = OperatorNeeds(of: [task], filters: [], declared: "")
        #expect(AnsibleChoice(for: [task], needs: needs, python: python).version == version)
    }
}
