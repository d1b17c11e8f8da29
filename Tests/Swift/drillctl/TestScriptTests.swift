import Foundation
import Testing

/// `Scripts/test.sh` in a copy of its own, with a stand-in for `swift test` that plays back a log and events.
@Suite struct TestScriptTests {
    private static let passes = (1...500).map {
        "◇ Test case passing 1 argument n → \($0) to a(n:) started.\n"
    }.joined()

    private func run(log: String, events: [String], status: Int, isCI: Bool = false) async throws -> (
        Program.Ending, kept: String
    ) {
        var program = try Program()
        let test = #"{"kind":"test","payload":{"kind":"function","id":"M.S/a(n:)/F.swift:1:1"}}"#
        let stream = events.map {
            #"{"kind":"event","payload":{"kind":"\#($0)","testID":"M.S/a(n:)/F.swift:1:1","issue":{},"messages":[]}}"#
        }
        var files = [
            "log": log, "events": ([test] + stream).joined(separator: "\n") + "\n",
            "bin/swift": """
            #!/bin/sh
            while [ "$1" != --event-stream-output-path ]; do shift; done
            \(events.isEmpty ? "" : #"cat events >"$2""#)
            cat log; exit \(status)
            """,
        ]
        for script in ["Scripts/test.sh", "Scripts/dev/test-output.py"] {
            files[script] = try String(contentsOfFile: "\(Program.checkout)/\(script)", encoding: .utf8)
        }
        try program.write(files)
        let folder = program.ownCheckout
        for path in files.keys {
            try FileManager.default.setAttributes(
                [.posixPermissions: 0o755], ofItemAtPath: "\(folder)/\(path)")
        }
        program.path = "\(folder)/Scripts/test.sh"
        program.environment["PATH"] = "\(folder)/bin:/usr/bin:/bin"
        program.environment["CI"] = isCI ? "true" : ""
        let ended = try await program.run([])
        return (ended, try String(contentsOfFile: "\(folder)/.build/test.log", encoding: .utf8))
    }

    @Test func `a passing run is a few lines and ends with the closing line`() async throws {
        let closing = "✔ Test run with 1 test in 1 suite passed after 0.1 seconds.\n"
        let (ended, kept) = try await run(
            log: Self.passes + closing, events: ["testStarted", "testEnded"], status: 0)
        #expect(ended.exit == 0 && kept == Self.passes + closing)
        #expect(
            ended.out.replacing(/\d+ s\n/, with: "N s\n")
                == "test: the full output goes to .build/test.log\ntest: 1 of 1 done, 0 failed, N s\n"
                + closing)
    }

    @Test(arguments: [true, false]) func `only CI fails for a skip without a purpose`(isCI: Bool) async throws
    {
        let closing = "✔ Test run with 1 test in 1 suite passed after 0.1 seconds.\n"
        let (ended, _) = try await run(log: closing, events: ["testSkipped"], status: 0, isCI: isCI)
        #expect((ended.exit != 0) == isCI && ended.out.contains("CI allows no such skip") == isCI)
    }

    @Test func `a failure is shown with all its lines`() async throws {
        let failure =
            "✘ Test a(n:) recorded an issue at F.swift:2:3: \"one\ntwo\" == \"three\"\n↳ a comment\n"
        let closing = "✘ Test run with 1 test in 1 suite failed after 0.1 seconds with 1 issue.\n"
        let (ended, _) = try await run(
            log: failure + Self.passes + closing, events: ["testStarted", "issueRecorded", "testEnded"],
            status: 1)
        #expect(ended.exit == 1 && ended.out.contains("1 of 1 done, 1 failed"))
        #expect(ended.out.hasSuffix(" s\n" + failure + closing), "\(ended.out)")
    }

    @Test func `a crash names the test that never ended`() async throws {
        let (ended, _) = try await run(
            log: Self.passes + "Fatal error: boom\n", events: ["testStarted"], status: 1)
        #expect(ended.exit == 1)
        #expect(ended.out.contains("never ended: M.S/a(n:)") && ended.out.contains("Fatal error: boom"))
    }

    @Test(arguments: [0, 1]) func `a run that never began fails, and shows why`(status: Int) async throws {
        let (ended, _) = try await run(log: "error: no tests found\n", events: [], status: status)
        #expect(ended.exit == 1 && ended.out.contains("error: no tests found"))
    }
}
