import DrillLab
import DrillManifest
import Foundation
import ProjectSetup
import Provisioning
import Testing

/// Asks Ansible for the variables of each host, with production's inventory and with the sandbox's.
struct VariableRankTests {
    private static let groups = ["all", "servers", "db", "web", "ungrouped"]
    private static let places = ["inline", "inventory", "plays"].flatMap { level in
        (groups + ["one"]).map { "\(level)_\($0)" }
    }

    /// Each pair of places has one variable of its own, whose value tells which of them has won.
    private func variables(at place: String, separator: String) -> [String] {
        Self.places.map { other in [place, other].sorted().joined(separator: "_or_") + separator + place }
    }

    private func files(ending: String, plays: String) -> [String: String] {
        var inventory = """
            three ansible_host=198.51.100.13
            [db]
            one ansible_host=198.51.100.11 \(variables(at: "inline_one", separator: "=").joined(separator: " "))
            two ansible_host=198.51.100.12
            [web]
            two
            [servers:children]
            db
            web
            [ungrouped]

            """
        var files = ["\(plays)/site.yml": UsersRepository.play]
        for group in Self.groups {
            inventory +=
                "[\(group):vars]\n\(variables(at: "inline_\(group)", separator: "=").joined(separator: "\n"))\n"
        }
        for level in ["inventory", plays] {
            for name in Self.groups + ["one"] {
                let path = "\(level)/\(name == "one" ? "host" : "group")_vars/\(name)\(ending)"
                files[path] = variables(at: "\(level)_\(name)", separator: ": ").joined(separator: "\n")
            }
        }
        files["inventory/hosts"] = inventory
        return files
    }

    /// Lines such as `one: inline_db_or_plays_all is plays_all`.
    private func winners(with inventory: String, plays: String, by ansible: IsolatedAnsible) async throws
        -> Set<String>
    {
        let printed = try await ansible.output(
            of: ["ansible-inventory", "--inventory", inventory, "--playbook-dir", plays, "--list"],
            or: "no answer")
        let answer = try JSONSerialization.jsonObject(with: Data(printed.utf8)) as? [String: [String: Any]]
        let hosts = try #require(answer?["_meta"]?["hostvars"] as? [String: [String: Any]])
        return Set(
            hosts.flatMap { host, values in
                values.filter { $0.key.contains("_or_") }.map { "\(host): \($0.key) is \($0.value)" }
            })
    }

    @Test(arguments: [
        ("inventory/hosts", ".yml", "plays"), ("inventory", "/main.yaml", "plays"),
        ("inventory/hosts", "", "inventory"),
    ])
    func `of any two places, the same one wins as in production`(
        inventory: String, ending: String, plays: String
    ) async throws {
        let repository = try UsersRepository(files(ending: ending, plays: plays))
        try repository.commit()
        _ = try await repository.project.describe(inventory: "\(repository.path)/\(inventory)", runbook: nil)
        let texts = try await repository.profile().derivedInventories()
        try repository.write(repository.text("drills/sandbox/inventory.yml"), to: "alone/inventory.yml")
        try await IsolatedAnsible.with(environment: [:]) { folder in
            try WorkingTree(of: repository.path).copy(to: folder, texts: texts)
        } _: { ansible in
            let production = try await winners(with: inventory, plays: plays, by: ansible)
            let sandbox = try await winners(with: "drills/sandbox/inventory.yml", plays: plays, by: ansible)
            let differences = production.symmetricDifference(sandbox).sorted()
            #expect(production.count > 200)
            #expect(differences == [])
            let alone = try await winners(with: "alone/inventory.yml", plays: plays, by: ansible)
            #expect((alone == production) == (plays == "inventory"), "the copy alone loses the ranks")
        }
    }
}
