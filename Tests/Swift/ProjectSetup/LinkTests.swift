import DrillManifest
import Foundation
import Machines
import ProjectSetup
import StrictYAML
import Testing

@testable import DrillLab
@testable import FaultsAndProbes
@testable import Provisioning

/// Symbolic links in a user's repository.
struct LinkTests {
    private func repository() throws -> UsersRepository {
        let repository = try UsersRepository([
            "inventory/hosts.ini": UsersRepository.hosts, "shared/all.yml": "workers: 2\n",
            "playbooks/site.yml": "- hosts: all\n  roles: [greet]\n",
            "roles/greet/tasks/main.yml": "- debug: {msg: hello}\n",
        ])
        try repository.shell(
            """
            ln -s ../roles playbooks/roles; ln -s ../shared inventory/group_vars; ln -s . here
            ln -s "$PWD/shared" absolute; ln -s here/../beside up; ln -s loop loop; ln -s gone dangling
            """)
        return repository
    }

    @Test func theCachesCopyKeepsLinksThatStayInsideAndNoOthers() async throws {
        let repository = try repository()
        for _ in ["made", "found again"] {
            let entry = try await WorkingTree(of: repository.path).snapshot(
                in: repository.cache, replacing: [:])
            let targets = ["playbooks/roles", "here", "absolute", "up", "loop"].map {
                try? FileManager.default.destinationOfSymbolicLink(atPath: "\(entry.path)/files/\($0)")
            }
            #expect(targets == ["../roles", ".", nil, nil, nil])
        }
        try repository.write("- ping:\n", to: "roles/greet/tasks/main.yml")
        let entry = try await WorkingTree(of: repository.path).snapshot(in: repository.cache, replacing: [:])
        let file = "\(entry.path)/files/playbooks/roles/greet/tasks/main.yml"
        #expect(try String(contentsOfFile: file, encoding: .utf8) == "- ping:\n")
        #expect(try repository.cache.list().count == 1)
    }

    @Test func validateNamesTheOthersAndSeesAChangeBehindALink() async throws {
        let repository = try repository()
        try await repository.initialize()
        let check = try await repository.check()
        #expect(check.problems == [] && check.unread == [])
        #expect(check.notes.map { $0.prefix { $0 != " " } } == ["absolute", "dangling", "loop", "up"])

        try repository.write("workers: 8\n", to: "shared/all.yml")
        #expect(
            try await repository.profile().derivedInventories()["drills/sandbox/inventory.yml"]?.contains(
                "workers: 8") == true)
    }

    @Test func aManifestMayNameAFileThroughALinkOnlyIfThatStaysInside() async throws {
        let repository = try repository()
        try await repository.initialize()
        try repository.editManifest("# vars: drills/sandbox/stand-ins.yml", to: "vars: here/shared/all.yml")
        #expect(try repository.profile().playbookArguments[0].contains("--extra-vars=@here/shared/all.yml"))
        try repository.editManifest("here/shared", to: "absolute")
        let error = #expect(throws: YAMLError.self) { try repository.profile() }
        #expect(error?.message.contains("is never followed") == true)
    }
}
