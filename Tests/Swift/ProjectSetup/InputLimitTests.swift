import Basics
import DrillManifest
import ProjectSetup
import Testing

/// What Ansible reads for `init` and `validate` has limits, and a file's name is no option.
struct InputLimitTests {
    /// Nine levels, each with ten times the one before it.
    private static func levels(_ use: (Int) -> String, anchored: Bool) -> String {
        (0...9).map { level in
            let value = level == 0 ? "x" : "[\(String(repeating: use(level - 1) + ", ", count: 10))]"
            return "a\(level): \(anchored ? "&a\(level) " : "")\(value)\n"
        }.joined()
    }

    private static let aliases = levels({ "*a\($0)" }, anchored: true)
    private static let repeats = ":6: aliases repeat more than the limit of 50000 values"

    private static func repository(withAliasesIn file: String) throws -> UsersRepository {
        try UsersRepository([
            "hosts.ini": UsersRepository.hosts, file: aliases,
            "plays/site.yml": UsersRepository.play + "  vars_files: [values.yml]\n",
        ])
    }

    @Test(arguments: ["group_vars/all.yml", "host_vars/web1"])
    func initRefusesAnInventoryThatIsPastALimit(file: String) async throws {
        let repository = try Self.repository(withAliasesIn: file)
        let error = await #expect(throws: DrillError.self) { try await repository.initialize() }
        #expect(error?.description.hasPrefix(file + Self.repeats) == true, "\(error?.description ?? "")")
    }

    @Test(arguments: ["plays/group_vars/web.yml", "plays/values.yml"])
    func initNamesSuchAFileOfAPlay(file: String) async throws {
        let notes = try await Self.repository(withAliasesIn: file).initialize().notes
        #expect(notes.contains { $0.hasPrefix(file + Self.repeats) }, "\(notes)")
    }

    @Test func validateNamesItOnlyIfAnsibleReadsIt() async throws {
        let repository = try UsersRepository(with: ["files/values.yml": Self.aliases])
        try await repository.initialize()
        let unused = try await repository.check()
        #expect(unused.problems == [] && unused.unread == [])

        try repository.write(UsersRepository.play + "    - include_vars: files/values.yml\n", to: "site.yml")
        let unread = try await repository.check().unread
        #expect(unread.contains { $0.hasPrefix("site.yml: files/values.yml" + Self.repeats) }, "\(unread)")
    }

    @Test func variablesThatUseEachOtherAreNotFollowedWithoutEnd() async throws {
        let repository = try UsersRepository(
            tasks: "debug: {msg: '{{ a9 }}'}",
            and: ["group_vars/all.yml": Self.levels({ "'{{ a\($0) }}'" }, anchored: false)])
        try await repository.initialize()
        let check = try await repository.check()
        #expect(check.problems == [] && check.unread == [])
    }

    @Test func aNameThatBeginsWithADashIsReadAsAFile() async throws {
        let repository = try UsersRepository([
            "-hosts.ini": UsersRepository.hosts,
            "-old.yml": UsersRepository.play + "    - community.general.modprobe: {name: bonding}\n",
        ])
        _ = try await repository.project.describe(inventory: "\(repository.path)/-hosts.ini", runbook: nil)
        #expect(try await repository.check().problems.map { $0.prefix { $0 != " " } } == ["-old.yml:4:"])
    }

    @Test func aLargeFileIsNeitherSearchedNorCopied() async throws {
        let application = "apiVersion: argoproj.io/v1alpha1\nspec: {source: {repoURL: x}}\n"
        let repository = try UsersRepository(with: ["dump.json": application])
        #expect(try repository.project.hasApplications)
        try repository.shell("truncate --size=40M dump.json")
        #expect(try !repository.project.hasApplications)
        try WorkingTree(of: repository.path).forReading.copy(to: "\(repository.path)/.git/copy")
        try repository.shell(
            "test $(stat --format=%b .git/copy/dump.json) = 0; cmp site.yml .git/copy/site.yml")

        try await repository.initialize()
        try repository.write(UsersRepository.play + "    - include_vars: dump.json\n", to: "site.yml")
        let unread = try await repository.check().unread
        #expect(unread.contains { $0.contains("dump.json: this file is larger than the limit") }, "\(unread)")
    }

    @Test func validateNamesAConflictInATemplate() async throws {
        let repository = try UsersRepository(
            tasks: "template: {src: a.j2, dest: /etc/a}", and: ["templates/a.j2": "a\n"])
        try await repository.initialize()
        try repository.write("a\n<<<<<<< HEAD\nb\n=======\n>>>>>>> c\n", to: "templates/a.j2")
        #expect(
            try await repository.check().problems.map { $0.prefix { $0 != " " } } == ["templates/a.j2:2:"])
    }
}
