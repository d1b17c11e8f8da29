import DrillLab
import DrillManifest
import Foundation
import Runbooks
import TestSupport
import Testing

@testable import ProjectSetup

/// `init` and `validate` name each file that they cannot read, and what they chose against.
@Suite(.slow) struct UnderstandingTests {
    /// In a runbook, `«command»` stands for a block.
    private func repository(page: String, _ text: String) throws -> UsersRepository {
        try UsersRepository(with: [
            page: text.replacing("«", with: "\n```sh\n").replacing("»", with: "\n```\n")
        ])
    }

    /// What the drafted drill types; the map must be accepted.
    private func drilled(in repository: UsersRepository) throws -> [String] {
        let (map, runbook) = (
            try RecoveryMap(contentsOf: "\(repository.path)/RECOVERY_MAP.md"),
            try repository.profile().runbook()
        )
        let row = try #require(map.rows.first)
        let check = MapCheck(
            map: map, runbooks: ["sandbox": runbook], drills: [row.drill: row.cases], today: Day(Date()))
        #expect(check.problems() == [])
        return try runbook.section(titled: row.section, drill: row.drill, case: nil).steps.compactMap {
            $0.block?.script.trimmingCharacters(in: .newlines)
        }
    }

    @Test(arguments: [
        (
            "RECOVERY.md", "# Recover the wiki\n## 1) Stop«a»## 2) Restore the files«b»## 3) Start«c»",
            ["a", "b", "c"]
        ),
        ("RECOVERY.md", "# Wiki\n## Step 0: Stop«a»## Step 1: Restore«b»## Undo«c»", ["a", "b"]),
        ("RECOVERY.md", "# Wiki\n## Restore«a»## Step 1: Pack«b»## Step 2: Send«c»", ["a"]),
        ("README.md", "# Wiki«a»## Moving\n### 1. Stop«b»### 2. Restore«c»", ["b", "c"]),
        (
            "RECOVERY.md",
            "# Wiki\n## Recovery procedures\n### Quick recovery«a»### Step by step\n#### Step 1: Files«b»"
                + "#### Step 2: Database«c»### Partial recovery«d»", ["a"]
        ),
        ("docs/guide.md", "# Guide\n## First start«a»## Backup and restore«b»", ["b"]),
        ("roles/wiki/README.md", "# Role\n## Usage«a»## Restore«b»", ["b"]),
    ])
    func theDrillFollowsOneWholeProcedure(page: String, text: String, typed: [String]) async throws {
        let repository = try repository(page: page, text)
        try await repository.initialize()
        #expect(try drilled(in: repository) == typed)
    }

    @Test func aRunbookThatCannotBeReadIsNamed() async throws {
        let repository = try repository(page: "guide.md", "# Restore«a»")
        try repository.shell("iconv -t UTF-16 guide.md >g; mv g guide.md")
        #expect(
            try await repository.initialize().notes.contains(
                "guide.md:1: this file is UTF-16; save it as UTF-8; guide.md was skipped"))
    }

    @Test(arguments: [
        ("test/hosts", "  or, with --inventory: test/hosts (named by ansible.cfg; has only localhost)"),
        ("/etc/lab", "ansible.cfg names the inventory /etc/lab, which is not in the repository"),
    ])
    func theConfiguredInventoryIsNotPassedOverInSilence(path: String, line: String) async throws {
        let repository = try UsersRepository(with: [
            "ansible.cfg": "[defaults]\ninventory = \(path)\n",
            "test/hosts": "localhost ansible_connection=local\n",
        ])
        let result = try await repository.initialize()
        #expect(
            result.choices.first == "inventory: hosts.ini" && (result.choices + result.notes).contains(line))
    }

    @Test(arguments: [
        ("inventory/hosts.yml.example", "all:\n  hosts:\n    box: {ansible_host: 192.0.2.10}\n"),
        ("lab.json", #"{"all": {"hosts": {"box": {"ansible_host": "192.0.2.10"}}}}"#),
    ])
    func aSampleAndJSONAreRead(path: String, text: String) async throws {
        let repository = try UsersRepository([path: text, "site.yml": UsersRepository.play])
        try await repository.initialize()
        #expect(try repository.profile().manifest.machines.map(\.name) == ["box"])
    }

    @Test(arguments: [
        (
            "hosts.ini", "[web]\nweb1\u{A0}ansible_host=192.0.2.10\n",
            "hosts.ini:2: this line has a no-break space"
        ),
        ("hosts.ini", "\u{FEFF}[web]\nweb1\n", "hosts.ini:1: this file begins with a byte order mark"),
        ("group_vars/all.yml", "a:\n\tb: 1\n", "group_vars/all.yml:2: a tab indents"),
        ("ansible.cfg", "inventory = hosts.ini\n", "Ansible cannot read ansible.cfg"),
    ])
    func aBrokenInventoryHasItsTrueCause(path: String, text: String, start: String) async throws {
        let repository = try UsersRepository(with: [path: text])
        let error = await #expect(throws: DrillError.self) { try await repository.initialize() }
        #expect(error?.what.hasPrefix(start) == true && error?.next?.hasPrefix("correct that file") == true)
    }

    @Test func aBrokenPlaybookIsChosenAndNamed() async throws {
        let repository = try UsersRepository(with: ["site.yml": "- hosts: all\n\ttasks: []\n"])
        let mistake = "site.yml:2: a tab indents this line; YAML needs spaces"
        #expect(try await repository.initialize().notes.contains(mistake))
        #expect(try await repository.check().problems == [mistake])
    }

    @Test(arguments: [
        ("password:\u{A0}a\nport: 80\n", "1: this line has a no-break space"),
        ("", "1: this file has no variables"),
        ("```yaml\nport: 80\n```\n", "1: this line is a fence"),
        ("- port\n", "1: this file has no variables"),
    ])
    func aMistakeInTheStandInsIsTheirs(text: String, start: String) async throws {
        let repository = try UsersRepository(with: [:])
        try await repository.initialize()
        try repository.write(text, to: "drills/sandbox/stand-ins.yml")
        try repository.editManifest("# vars:", to: "vars:")
        #expect(
            try await repository.check().problems.map {
                $0.hasPrefix("drills/sandbox/stand-ins.yml:\(start)")
            } == [true])
    }

    @Test func playsForAnotherFamilyAreNamed() async throws {
        let repository = try UsersRepository(tasks: "ansible.builtin.dnf: {name: httpd}")
        let start = "site.yml:3: dnf is for Fedora and RHEL, and the machines have Debian"
        #expect(try await repository.initialize().choices.contains { $0.hasPrefix("  but \(start)") })
        #expect(try await repository.check().problems.map { $0.hasPrefix(start) } == [true])
    }

    @Test func aBranchForAnotherFamilyIsNot() async throws {
        let repository = try UsersRepository(
            tasks: "{dnf: {name: httpd}, when: ansible_os_family == 'RedHat'}", "apt: {name: apache2}")
        #expect(try await !repository.initialize().choices.contains { $0.contains("dnf") })
    }
}
