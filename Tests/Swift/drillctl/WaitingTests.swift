import Foundation
import Testing

/// Commands that take long or are killed; each waits for a pipe, and so for the test.
struct WaitingTests {
    /// Runs a script, whose `$0` is the program.
    private func run(_ script: String, in program: Program) async throws -> Program.Ending {
        var program = program
        program.environment["TMPDIR"] = program.scratch
        program.wrapper = ["/usr/bin/timeout", "120", "/bin/bash", "-c", "mkfifo ~/pipe; " + script]
        return try await program.run([])
    }

    /// With its colon, `Program` would remove the line.
    @Test func aSilentCommandSaysThatItStillWorks() async throws {
        let script = """
            "$0" plan-check ~/pipe --zone-name a.test --zone-id \(String(repeating: "a", count: 32)) 2>&1 >~/out |
                { head -n 1 | tr -d :; : >~/pipe; cat >/dev/null; }
            cat ~/out
            """
        let ended = try await run(script, in: Program())
        #expect(ended.out.wholeMatch(of: /drillctl still working … \d+ s so far\n/) != nil, "\(ended)")
    }

    @Test func theFolderOfACommandIsRemovedOnlyOnceItIsKilled() async throws {
        var program = try Program()
        try program.write([
            "R.md": "# A\n\n```sh\necho $A\n```\n", "bin/shellcheck": "#!/bin/sh\ncat ~/pipe\n",
        ])
        program.folder = program.ownCheckout
        let script = """
            sed -i "s,~,$HOME," bin/shellcheck; chmod +x bin/shellcheck
            PATH=$PWD/bin:$PATH "$0" runbook check R.md 2>/dev/null &
            exec 3>~/pipe
            "$0" reap; kill -9 $!; wait; "$0" reap; "$0" reap
            """
        let ended = try await run(script, in: program)
        #expect(
            ended.out.replacing(/tmp-\S+/, with: "tmp-ID")
                == "nothing was left behind\nremoved SCRATCH/drillctl-tmp-ID\nnothing was left behind\n")
    }
}
