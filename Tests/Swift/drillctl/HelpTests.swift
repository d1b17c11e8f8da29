import Testing

/// The lists of commands; `CommandsPageTests` has the help of each one.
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

    @Test func `the overview is word for word as kept`() async throws {
        let ended = try await program.run(["--help"])
        #expect(ended.exit == 0 && ended.err.isEmpty)
        try expectGolden(ended.out, "help")
    }
}
