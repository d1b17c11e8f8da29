import Evidence
import Foundation
import Testing

/// The program says so if its answer could not be written, and never replaces a link or a pipe with a file.
@Suite struct OutputTests {
    /// A program whose evidence holds one run.
    private let program: Program

    init() throws {
        program = try Program()
        let store = EvidenceStore(root: URL(filePath: "\(program.scratch)/evidence"))
        _ = try store.openRun(RunRecord()).beginCase(
            Verdict(drill: "VaultSeal", case: "one"), redactor: .none)
    }

    @Test(
        "On a full disk no command is done: 2",
        arguments: [["history"], ["verdicts"], ["list"], ["head"], ["explain", "NodeKill"]])
    func full(_ command: [String]) async throws {
        var program = program
        program.wrapper = ["/bin/sh", "-c", #"exec "$0" "$@" >/dev/full"#]
        let ended = try await program.run(command)
        #expect(ended.exit == 2)
        #expect(ended.err.contains("the output could not be written; last seen: No space left on device"))
    }

    @Test("A report follows a link, and is written into a pipe")
    func report() async throws {
        var program = program
        let files = FileManager.default
        let (page, link) = ("\(program.scratch)/page.html", "\(program.scratch)/link")
        try "old".write(toFile: page, atomically: true, encoding: .utf8)
        try files.createSymbolicLink(atPath: link, withDestinationPath: page)
        #expect(try await program.run(["report", "--out", link]).exit == 0)
        #expect(try files.destinationOfSymbolicLink(atPath: link) == page)
        #expect(try String(contentsOfFile: page, encoding: .utf8).hasPrefix("<!"))

        // The shell waits for the reader: otherwise it could still be reading when the test takes its output.
        program.wrapper = [
            "/bin/sh", "-c", #"mkfifo pipe && { "$0" "$@" >/dev/null & } && timeout 60 head -c 2 pipe"#,
        ]
        program.folder = program.scratch
        let piped = try await program.run(["report", "--out", "pipe"])
        #expect(piped.out == "<!", "\(piped)")
        #expect(
            try files.attributesOfItem(atPath: "\(program.scratch)/pipe")[.type] as? FileAttributeType
                != .typeRegular)
    }

    @Test("Evidence that lost its link has a latest run still")
    func withoutLink() async throws {
        try FileManager.default.removeItem(atPath: "\(program.scratch)/evidence/latest")
        let ended = try await program.run(["verdicts"])
        #expect(ended.exit == 1 && ended.out.contains("no verdict yet"), "\(ended)")
    }
}
