import Foundation
import Testing

/// `drillctl validate` right after the first `drillctl init`, with the real Ansible.
struct FirstValidationTests {
    private static let manifest = "drills/sandbox/profile.yml"
    private static let restore = "# Recovery\n\n## Restore the shop\n\n"
    private static let step = "```sh\nssh web1 true\n```\n\n"

    private func drafted(runbook: String = restore + step, _ files: [String: String] = [:]) async throws
        -> Program
    {
        var program = try Program()
        program.folder = program.ownCheckout
        try program.write([
            "hosts.ini": "[web]\nweb1 ansible_host=198.51.100.11\n", "RECOVERY.md": runbook,
            "site.yml": "- hosts: all\n  tasks:\n    - debug: {msg: hello}\n",
        ])
        try program.write(files)
        var git = program
        git.path = "/usr/bin/git"
        try #require(try await git.run(["init", "--quiet"]).exit == 0)
        let ended = try await program.run(["init"])
        try #require(ended.exit == 0, "\(ended)")
        return program
    }

    private func text(_ file: String, of program: Program) throws -> String {
        try String(contentsOfFile: "\(program.ownCheckout)/\(file)", encoding: .utf8)
    }

    private func expectValid(_ program: Program) async throws {
        let ended = try await program.run(["validate"])
        #expect(
            ended.exit == 0 && ended.out.hasPrefix("sandbox: valid\nnext: drillctl up && drillctl init"),
            "\(ended)")
    }

    @Test func `init means the chosen profile, and adds none by mistake`() async throws {
        let program = try await drafted()
        for command in [["init", "--profile", "servers"], ["use", "servers"], ["validate"]] {
            let ended = try await program.run(command)
            try #require(ended.exit == 0, "\(ended)")
        }
        let ended = try await program.run(["init"])
        #expect(ended.exit == 2 && ended.err.contains("the lab of profile servers is not up"), "\(ended)")
    }

    @Test func `a TODO is to fix only if init will not fill it in`() async throws {
        let program = try await drafted()
        try await expectValid(program)
        #expect(try await program.run(["run"]).err.contains("TODO"))

        let half = try text(Self.manifest, of: program).replacing(
            /TODO: a command that stores[^"]*/, with: "cat")
        try program.write([Self.manifest: half])
        let ended = try await program.run(["validate"])
        #expect(
            ended.exit == 1 && ended.out.hasSuffix("a tab and its value\nsandbox: 1 to fix\n"), "\(ended)")
    }

    @Test func `a section is to fix only once it has a drill`() async throws {
        let program = try await drafted(runbook: Self.restore + "```sh\nssh web1 cat <dump>\n```\n")
        try await expectValid(program)
        #expect(try await program.run(["validate"]).err.contains("RECOVERY.md:3: this section gets no drill"))
        #expect(try await program.run(["runbook", "check"]).out.contains("placeholder <dump>"))

        try program.write([
            Self.manifest: text(Self.manifest, of: program).replacing(/TODO:[^"]*/, with: "true")
        ])
        let ended = try await program.run(["validate"])
        #expect(ended.exit == 1 && ended.out.contains("placeholder <dump>"), "\(ended)")
    }

    @Test func `a manual step without a command gets its entry`() async throws {
        let item = "1. [HUMAN] Tell the team: it's **down** # now.\n\n"
        let program = try await drafted(
            runbook: Self.restore + item + "Then:\n\n" + Self.step + "## Restore the mail\n\n" + item
                + "2. [HUMAN] Wait.\n")
        let checked = try await program.run(["runbook", "check", "RECOVERY.md"])
        #expect(checked.exit == 0, "\(checked)")
        #expect(try text("drills/sandbox/human.yml", of: program).ranges(of: "- item:").count == 2)
    }

    @Test(arguments: [
        "enable_plugins = ini", "enable_plugins =\n  host_list,  ; for -i\n# for hosts.ini\n  ini",
    ])
    func `the drafted inventory is read with the user's own plugins`(setting: String) async throws {
        try await expectValid(
            try await drafted(["ansible.cfg": "[defaults]\ninventory = hosts.ini\n[inventory]\n\(setting)\n"])
        )
    }

    @Test func `a client that the runbook starts on the operator's side becomes a tool`() async throws {
        let program = try await drafted(
            runbook: Self.restore + "```sh\nkubectl get nodes\nssh web1 helm list\n```\n")
        let checked = try await program.run(["runbook", "check"])
        #expect(checked.exit == 0, "\(checked)")
        #expect(
            try text(Self.manifest, of: program).matches(of: /programs: .*/).map(\.0) == [
                "programs: [kubectl]"
            ])
    }

    @Test func `the suggestions lead to a section that is waived`() async throws {
        let program = try await drafted(
            runbook: Self.restore + Self.step + "## Restore the mail\n\n```sh\nssh web1 cat <dump>\n```\n")
        let first = try await program.run(["runbook", "check", "--suggest"]).out
        let file = try #require(first.firstMatch(of: /give this command the file (.*)/), "\(first)").1
        #expect(
            try await program.run(["runbook", "check", String(file), "--suggest"]).out.contains(
                "'<dump>': 'VALUE'"))
    }

    @Test func `a row at the end of the map is a drill's`() async throws {
        let program = try await drafted(runbook: Self.restore + Self.step + "## Web is down\n\n" + Self.step)
        let row = "| sandbox | Web is down | Down | stopped | ansible | 5 min | 0 writes | - | - | - | - |\n"
        let drill = "  Down: {cases: [{name: stopped, inject: {run: 'true'}, confirm: {run: 'true'}}]}\n"
        let map = try text("RECOVERY_MAP.md", of: program).replacing(/.*no drill yet.*\n/, with: "")
        try program.write([
            "RECOVERY_MAP.md": map + row, Self.manifest: text(Self.manifest, of: program) + drill,
        ])
        let ended = try await program.run(["map", "check"])
        #expect(ended.exit == 0, "\(ended)")
    }
}
