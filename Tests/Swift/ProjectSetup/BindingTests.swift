import DrillEngine
import DrillManifest
import Evidence
import Foundation
import Testing

@testable import DrillLab
@testable import FaultsAndProbes
@testable import Gate
@testable import Provisioning

/// What a sandbox sees of a user's repository, and what a verdict is bound to.
struct BindingTests {
    @Test func aCopyHasEditsAndLinksButNothingIgnoredOrEncrypted() throws {
        let repository = try UsersRepository()
        try repository.commit()
        try repository.shell(
            #"echo edited >site.yml; rm hosts.ini; ln -s .env link; echo '$ANSIBLE_VAULT;1.1' >vault.yml"#)
        let copy = try UsersRepository(["README.md": ""])
        try WorkingTree(of: repository.path).copy(to: "\(copy.path)/copy")
        let names = try FileManager.default.contentsOfDirectory(atPath: "\(copy.path)/copy").sorted()
        #expect(names == [".gitignore", "docs", "group_vars", "link", "site.yml", "vault.yml"])
        #expect(try copy.text("copy/site.yml") == "edited\n" && copy.text("copy/vault.yml") == "{}\n")
        #expect(throws: (any Error).self) { try copy.text("copy/link") }
    }

    @Test func aCopyHasTheSandboxsAddresses() throws {
        let repository = try UsersRepository([
            "a": "198.51.100.1:80, 198.51.100.10, 1198.51.100.1 and 198.51.100.1.\r\n"
        ])
        try WorkingTree(of: repository.path).copy(
            to: "\(repository.path)/.git/copy", replacing: ["198.51.100.1": "10.77.0.1"])
        #expect(
            try repository.text(".git/copy/a")
                == "10.77.0.1:80, 198.51.100.10, 1198.51.100.1 and 10.77.0.1.\r\n")
    }

    @Test func theEngineAndTheGateAgreeOnWhatOutdatesAVerdict() async throws {
        let repository = try UsersRepository()
        try await repository.initialize()
        try repository.shell("ln -s site.yml link.yml")
        let git = try Repository(around: repository.path)
        func materials() throws -> [Material: String] {
            try repository.commit()
            let digests = try Checkout(path: repository.path).digests(of: repository.profile())
            let subjects = try git.subjects(at: "HEAD", profile: "sandbox")
            #expect(
                [digests.plays, digests.parity, digests.harness] == [
                    subjects[.plays], subjects[.parity], PackageVersion.digest,
                ])
            #expect(subjects[.harness] == PackageVersion.digest)
            return try subjects.merging(git.materials(at: "HEAD", profile: "sandbox")) { first, _ in first }
        }
        var before = try materials()
        for (edit, outdates) in [
            ("echo words >README.md", false), ("echo '# more' >>site.yml", true),
            ("ln -sf hosts.ini link.yml", true),
            ("chmod +x site.yml", true),
            ("echo more >>docs/RECOVERY.md", false), ("ln -s README.md motd", true),
            ("echo more >>README.md", true),
        ] {
            try repository.shell(edit)
            let after = try materials()
            #expect((after != before) == outdates, "\(edit)")
            before = after
        }
    }

    @Test func aSeededCloneCountsForProvisioningAndMustGoToAMachine() async throws {
        let (repository, other) = try (UsersRepository(), UsersRepository(["chart.yml": ""]))
        try await repository.initialize()
        let manifest = try repository.text("drills/sandbox/profile.yml")
        func inputs(seeding host: String) throws -> [String] {
            let step = "provision:\n  - git: {from: \(other.path), to: 'git@\(host):org/app.git'}\n"
            try repository.write(
                manifest.replacing("provision:\n", with: step), to: "drills/sandbox/profile.yml")
            return try ProvisioningInputs(of: repository.profile()).paths.keys.sorted()
        }
        let names = try inputs(seeding: "front.example.org")
        #expect(names.contains("seed 0/chart.yml") && names.contains("profile/site.yml"))
        #expect(
            !names.contains { $0.hasSuffix(".env") || $0.hasSuffix(".md") || $0.hasSuffix("profile.yml") })
        #expect(throws: (any Error).self) { try inputs(seeding: "git.example.org") }
    }
}
