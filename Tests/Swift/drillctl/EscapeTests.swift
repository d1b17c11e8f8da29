import Testing

/// No escape from a user's files reaches the terminal.
struct EscapeTests {
    @Test(arguments: [["explain", "Down", "--profile", "shop"], ["map", "check"], ["validate"]])
    func `a command shows pasted colour codes as text`(command: [String]) async throws {
        let block = "\n\n```sh\ntrue\n```\n\n"
        let project = try await RunbookProject(
            schema: 4, "It says \u{1B}[31mfailed\u{9B}0m:\(block)# Disk \u{1B}[31mfull\(block)")
        let ended = try await project.program.run(command)
        let printed = ended.out + ended.err
        #expect(printed.contains(" [31mf"), "\(printed)")
        #expect(!printed.unicodeScalars.contains { ["\u{1B}", "\u{9B}"].contains($0) })
    }
}
