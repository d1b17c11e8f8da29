import ArgumentParser
import Foundation
import Testing

@testable import drillctl

/// Messages advise only commands that exist in a user's project.
struct AdviceTests {
    /// Each line of the Linux programs that is no comment, with its file's name.
    private static func sourceLines() throws -> [(file: String, text: Substring)] {
        let sources = "\(Program.checkout)/Sources"
        return try FileManager.default.subpathsOfDirectory(atPath: sources)
            .filter { $0.hasSuffix(".swift") && !$0.hasPrefix("Mac/") }.flatMap { file in
                try String(contentsOfFile: "\(sources)/\(file)", encoding: .utf8).split(separator: "\n")
                    .filter { !$0.drop(while: \.isWhitespace).hasPrefix("//") }.map { (file, $0) }
            }
    }

    @Test func `no message names a target of make or a script of the clone`() throws {
        let makefile = try String(contentsOfFile: "\(Program.checkout)/Makefile", encoding: .utf8)
        let targets = makefile.matches(of: /(?m)^([a-z-]+):.* ##/).map { "make \($0.1)" }
        try #require(targets.contains("make drill"))
        let naming = try Self.sourceLines().filter { file, text in
            // The gate judges a commit, and advises `make` only for a profile in `Fixtures`.
            guard !file.hasPrefix("Judging/Gate/"),
                strstr(String(text), "make ") ?? strstr(String(text), "Scripts/") != nil
            else { return false }
            // A script that the program starts by itself is no advice.
            return targets.contains { text.contains($0) }
                || text.replacing("(Installation.folder)/Scripts/", with: "").contains("Scripts/")
        }
        #expect(naming.map { "\($0): \($1)" } == [])
    }

    @Test func `each advised command and option exists`() throws {
        let advised = try Self.sourceLines().filter { strstr(String($0.text), "drillctl ") != nil }.flatMap {
            line in
            line.text.matches(of: /(?:`|'|\$ |next: ")drillctl ([a-z][^`'"\\&|;,]*)/).map { String($0.1) }
        }
        try #require(advised.count > 100)
        for text in Set(advised) {
            var command: any ParsableCommand.Type = Drillctl.self
            let words = text.split(separator: " ").map(String.init).prefix { $0 != "--" }
            for word in words.prefix(while: { !$0.hasPrefix("-") })
            where !command.configuration.subcommands.isEmpty {
                command = try #require(
                    command.configuration.subcommands.first { $0._commandName == word }, "drillctl \(text)")
            }
            let help = Drillctl.helpMessage(for: command, includeHidden: true).split(separator: "USAGE:")[1]
            let options = help.matches(of: /--[a-z0-9-]+/).map { String($0.0) }
            #expect(words.filter { $0.hasPrefix("--") && !options.contains($0) } == [], "drillctl \(text)")
        }
    }

    @Test(arguments: [
        ["report"], ["verdicts"], ["history"], ["doctor"], ["doctor", "--provider", "qemu"], ["up"],
    ])
    func `in a user's project the advice is drillctl`(command: [String]) async throws {
        var program = try await SmallProject(
            manifest: "machines: {web1: {}}\nprobes: {up: {run: 'true'}}", files: [:]
        ).program
        program.environment["DRILL_CACHE"] = "\(program.scratch)/cache"
        program.environment["PATH"] = program.scratch
        try FileManager.default.createSymbolicLink(
            atPath: "\(program.scratch)/git", withDestinationPath: "/usr/bin/git")
        let ended = try await program.run(command)
        let advice = try #require((ended.out + ended.err).split(separator: "\n").last)
        #expect(advice.contains(/drillctl (run|setup)/) && !advice.contains(/make |Scripts\//), "\(advice)")
    }
}
