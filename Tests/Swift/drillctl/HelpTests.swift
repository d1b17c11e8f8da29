import Testing

/// Help texts are compared word for word with those in `Golden/`.
@Suite struct HelpTests {
    private let program: Program

    init() throws { program = try Program() }

    @Test("On a terminal of a few columns there is help, too", arguments: ["20", "0", "-1"])
    func narrow(_ columns: String) async throws {
        var program = program
        program.environment["COLUMNS"] = columns
        let ended = try await program.run(["cache", "prune", "--help"])
        #expect(ended.exit == 0 && ended.out.contains("--older-than"), "\(ended)")
    }

    @Test func `the commands that the overview leaves out are one option away`() async throws {
        try expectGolden(try await program.run(["--help-hidden"]).out, "help-hidden")
    }

    @Test(
        "A command's help is word for word as kept, with an example",
        arguments: [
            [], ["up"], ["restore"], ["ssh"], ["shell"], ["down"], ["release"], ["list"], ["reap"],
            ["doctor"],
            ["checkpoint"], ["cache"], ["cache", "list"], ["cache", "prune"], ["cache", "verify"],
            ["runbook", "check"], ["map"], ["map", "check"], ["map", "stale"], ["map", "update"], ["gate"],
            ["verdicts"], ["verify"], ["secrets"], ["trace"], ["head"], ["key", "new"], ["report"],
            ["history"],
            ["recheck"],
            ["bench"],
            ["explain"], ["break"], ["gameday"], ["run"], ["use"], ["mutate"], ["init"], ["validate"],
            ["setup"], ["watch"], ["forward"], ["apply"], ["parity"], ["plan-check"],
        ])
    func help(of command: [String]) async throws {
        let ended = try await program.run(command + ["--help"])
        #expect(ended.exit == 0)
        #expect(ended.err.isEmpty)
        try expectGolden(ended.out, (["help"] + command).joined(separator: "-"))
        if command != ["cache"], command != ["map"] {
            #expect(ended.out.contains("Example") || command.isEmpty, "each help has an example")
        }
    }
}
