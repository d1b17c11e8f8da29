import DrillLab
import DrillManifest
import Foundation
import ProjectSetup
import TestSupport
import Testing

/// No value from a file that no commit shows in clear reaches a file that git would add.
@Suite(.slow) struct PrivateFileTests {
    private static let copy = "drills/sandbox/inventory.yml"
    private static let variables = """
        smtp_password: MARKER-1
        package: marker-2
        accounts: [{name: MARKER-3, pin: 4711}]
        tokens: {MARKER-4: admin}
        gateway: 198.51.100.1
        http_port: 8080
        is_public: true

        """
    private static let play = """
        - hosts: all
          tasks:
            - apt: {name: '{{ package }}'}
            - get_url: {url: 'https://{{ smtp_password }}.example.org/a', dest: /a}

        """

    /// Without a command for the filter, git adds such a file as it is; only the attribute tells.
    private func repository(_ files: [String: String], hiding path: String, by file: String) throws
        -> UsersRepository
    {
        let line = file == ".gitignore" ? "/\(path)\n" : "/\(path) filter=git-crypt\n"
        return try UsersRepository(
            with: files.merging([file: line, "site.yml": Self.play]) { own, _ in own })
    }

    /// The files that git would add in clear, and that have a secret.
    private func leaks(in repository: UsersRepository) throws -> [String] {
        let tree = try WorkingTree(of: repository.path)
        return try tree.paths.filter {
            let text = try repository.text($0).lowercased()
            return !tree.filtered.contains($0) && ["marker-", "pin: 4711"].contains(where: text.contains)
        }
    }

    @Test func `an unlocked file gets stand-ins, and a plain one keeps its values`() async throws {
        let secrets = "group_vars/all/secrets.yml"
        let repository = try repository(
            [secrets: Self.variables, "group_vars/all/plain.yml": "colour: blue\n"], hiding: secrets,
            by: ".gitattributes")
        let notes = try await repository.initialize().notes
        #expect(try leaks(in: repository) == [])
        let copy = try repository.text(Self.copy)
        let lines = [
            "smtp_password: stand-in-for-smtp_password", "name: stand-in-for-name", "colour: blue",
            "gateway: 10.77.0.", "http_port: 8080", "is_public: true",
        ]
        #expect(lines.filter { !copy.contains($0) } == [], "\(copy)")
        #expect(
            notes.contains {
                $0.contains(secrets) && $0.hasSuffix("accounts, package, smtp_password, tokens")
            })
        #expect(try await repository.profile().exposedVariables() == [])
    }

    @Test func `a clone that is locked uses the committed stand-ins`() async throws {
        let secrets = "group_vars/all.yml"
        let repository = try repository([secrets: Self.variables], hiding: secrets, by: ".gitattributes")
        try await repository.initialize()
        try repository.write("\0GITCRYPT\0abc", to: secrets)
        let check = try await repository.check()
        let findings = check.problems + check.unread + check.notes
        #expect(!findings.contains { $0.contains(secrets) || $0.contains("has no value") }, "\(findings)")
    }

    @Test(arguments: [".gitignore", ".gitattributes"])
    func `a private inventory still gives its hosts`(file: String) async throws {
        let hosts = "[web]\nweb1 ansible_host=198.51.100.11 ansible_user=ann smtp_password=MARKER-1\n"
        let repository = try repository(
            ["hosts.ini": hosts + "[web:vars]\npackage=marker-2\n", "group_vars/web.yml": "colour: blue\n"],
            hiding: "hosts.ini", by: file)
        try await repository.initialize()
        #expect(try leaks(in: repository) == [])
        #expect(try repository.text(Self.copy).contains("colour: blue"))
        let manifest = try repository.profile().manifest
        #expect(manifest.machines.map(\.name) == ["web1"] && manifest.image.user == "ann")
        #expect(try repository.text("drills/sandbox/profile.yml").contains("198.51.100.11"))
        #expect(try await repository.profile().exposedVariables() == [])
    }

    @Test func `a play's own file of variables gets stand-ins`() async throws {
        let play = Self.play.replacing("  tasks:", with: "  vars_files: [vars/secrets.yml]\n  tasks:")
        let repository = try repository(
            ["vars/secrets.yml": Self.variables, "site.yml": play], hiding: "vars/secrets.yml",
            by: ".gitattributes")
        try await repository.initialize()
        #expect(try leaks(in: repository) == [])
        #expect(try repository.text("drills/sandbox/stand-ins.yml").contains("smtp_password: stand-in-for-"))
    }

    @Test func `a file of variables that is decrypted at the moment is not read, wherever it lies`()
        async throws
    {
        let play = Self.play.replacing("  tasks:", with: "  vars_files: [secrets.yml]\n  tasks:")
        let repository = try UsersRepository(with: [
            "secrets.yml": "$ANSIBLE_VAULT;1.1;AES256\n00\n", "site.yml": play,
        ])
        try repository.commit()
        try repository.write(Self.variables, to: "secrets.yml")
        _ = try await repository.project.describe(inventory: nil, runbook: nil)
        #expect(try leaks(in: repository) == ["secrets.yml"])
        let tree = try WorkingTree(of: repository.path)
        #expect(["MARKER-1", "smtp_password", "nowhere"].map(tree.hasUncommitted) == [true, false, false])
    }

    @Test func `the lab gets no filtered variables, and charts are drafted without any filtered file`() throws
    {
        let files = ["web/secret ä.yaml", "roles/web/vars/secret.json", "vars/image.tar"]
        let repository = try UsersRepository([
            ".gitattributes": "secret* filter=crypt\n*.tar filter=lfs\n", files[0]: "a: b",
            files[1]: #"{"a": "b"}"#,
            files[2]: "layers",
        ])
        let tree = try WorkingTree(of: repository.path)
        try tree.copy(to: "\(repository.path)/.git/lab")
        try tree.withholdingAllFiltered.copy(to: "\(repository.path)/.git/draft")
        #expect(try files.map { try repository.text(".git/lab/\($0)") } == ["a: b", "{}\n", "layers"])
        #expect(try files.map { try repository.text(".git/draft/\($0)") } == ["", "{}\n", "layers"])
    }

    /// What the commit has, and a command after which `vault.yml` gets a secret.
    private static let edits = [
        ("$ANSIBLE_VAULT;1.1;AES256\n3333\n", "true"),
        ("db_password: changeme\n", "git update-index --skip-worktree group_vars/all/vault.yml"),
        (
            "db_password: changeme\n",
            "git rm --quiet --cached group_vars/all/vault.yml; git -c user.name=t -c user.email=t@example.org commit --quiet --message m"
        ),
    ]

    @Test(arguments: edits)
    func `a value that is not committed gets a stand-in, and validate finds it in an older draft`(
        committed: String, command: String
    ) async throws {
        let file = "group_vars/all/vault.yml"
        let repository = try UsersRepository(with: [
            file: committed, "group_vars/all/plain.yml": "colour: blue\n",
        ])
        try repository.commit()
        try repository.shell(command)
        try repository.write("db_password: MARKER-of-production\n", to: file)
        _ = try await repository.project.describe(inventory: nil, runbook: nil)
        #expect(try leaks(in: repository) == [file])
        let copy = try repository.text(Self.copy)
        #expect(copy.contains("db_password: stand-in-for-db_password") && copy.contains("colour: blue"))
        #expect(try await repository.profile().exposedVariables() == [])
        // A sandbox must still get an edit that is being tried.
        #expect(try await repository.profile().derivedInventories()[Self.copy]?.contains("MARKER") == true)

        try repository.write(committed, to: file)
        try repository.write(
            copy.replacing("stand-in-for-db_password", with: "MARKER-of-production"), to: Self.copy)
        let found = try await repository.profile().exposedVariables()
        #expect(
            found.count == 1 && found.joined().contains("the value of db_password")
                && !found.joined().contains("MARKER"))
    }

    @Test func `a value that an earlier commit shows is only outdated`() async throws {
        let file = "group_vars/all.yml"
        let repository = try UsersRepository(with: [file: "site: 'https://198.51.100.11/it''s-old'\n"])
        try await repository.initialize()
        try repository.write("site: https://example.org/new\n", to: file)
        try repository.commit()
        #expect(try repository.text(Self.copy).contains("s-old"))
        #expect(try await repository.profile().exposedVariables() == [])
    }

    @Test(arguments: [true, false])
    func `a mistake in an inventory is quoted only if a commit shows it`(isIgnored: Bool) async throws {
        let hosts = "[all]\nweb1\nbox ansible_password=Ab1 MARKER1 db=MARKER2\n"
        let repository = try repository(
            ["hosts.ini": hosts], hiding: isIgnored ? "hosts.ini" : "other", by: ".gitignore")
        let error = await #expect(throws: (any Error).self) { try await repository.initialize() }
        let words = error.map { "\($0)" } ?? ""
        #expect(words.contains("hosts.ini:3") && words.contains("MARKER") != isIgnored, "\(words)")
    }

    @Test func `the values of a filtered file are known, unless a commit shows them`() throws {
        let values =
            "export SMTP='correct horse'\nHOST=db.example.org\n+ redis-cli -a xK9mW2vLp7 ping\nPORT=25\n"
        let repository = try repository(
            ["notes.md": "See db.example.org.\n"], hiding: "prod.env", by: ".gitattributes")
        try repository.commit()
        try repository.write(values, to: "prod.env")
        #expect(
            try Set(WorkingTree(of: repository.path).filteredValues.values) == [
                "correct horse", "xK9mW2vLp7",
            ])
    }

    @Test func `validate finds a value that an older release has copied, until the copy is refreshed`()
        async throws
    {
        let repository = try UsersRepository(with: ["group_vars/all.yml": "smtp_password: MARKER-1\n"])
        try await repository.initialize()
        try repository.write("group_vars/all.yml filter=git-crypt\n", to: ".gitattributes")
        let problems = try await repository.check().problems
        #expect(problems.count == 1 && !problems.joined().contains("MARKER"))
        #expect(
            problems.first?.contains(/^drills\S+inventory.yml:\d+: the value of smtp_password .*--refresh/)
                == true)
        _ = try await repository.project.refresh()
        #expect(try await repository.check().problems == [])
        #expect(try leaks(in: repository) == [])
    }
}
