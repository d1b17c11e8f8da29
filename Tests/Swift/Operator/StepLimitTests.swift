import Boundary
import Foundation
import Testing

@testable import Operator

/// Whatever a step does, it ends with a clear reason, and what it printed is kept.
///
/// The time limits here only show whether a test waited for a `sleep`; they do not measure speed.
@Suite struct StepLimitTests {
    @Test func endlessStepIsKilledAndItsOutputKept() async throws {
        let outcome = try await Following(deadline: .seconds(5))(
            runbook("echo working; echo 'still at it' >&2; sleep 1000 & sleep 1001"))
        #expect(outcome.steps.first?.stdout == "working\n")
        #expect(outcome.steps.first?.exit == nil)
        #expect((outcome.steps.first?.seconds ?? .infinity) < 60)
        #expect(
            outcome.message
                == "CLUSTER_RECOVERY.md:8: did not end within 5 s and was killed; "
                + "it was waiting in `echo working; echo 'still at it' >&2; sleep 1000 & sleep 1001`; "
                + "its last output: `still at it`")
        #expect(outcome.steps.first?.wasAdvancing == false)
    }

    @Test func floodIsDrainedAndCounted() async throws {
        let outcome = try await Following()(
            runbook("echo first; head -c 100000000 /dev/zero | tr '\\0' x; echo; echo last", "echo next"))
        #expect(outcome.end == .followed)
        let record = try #require(outcome.steps.first)
        #expect(record.stdout.hasPrefix("first\nxxx"))
        #expect(record.stdout.hasSuffix("xxx\nlast\n"))
        #expect(record.stdout.utf8.count < 140_000)
        #expect(record.omittedBytes == 100_000_012 - 2 * 65_536)
        #expect(outcome.steps.last?.stdout == "next\n")
    }

    @Test func standardInputIsAtItsEnd() async throws {
        let outcome = try await Following()(
            runbook("cat; if read -r x; then echo got; else echo eof; fi", "echo next"))
        #expect(outcome.end == .followed)
        #expect(outcome.steps.map(\.stdout) == ["eof\n", "next\n"])
    }

    @Test func nobodyIsAskedOnATerminal() async throws {
        let outcome = try await Following()(runbook("read -r x </dev/tty"))
        #expect(outcome.steps.first?.exit == 1)
    }

    /// ssh's shared connections may stay for later blocks, but a process that only takes their name may not.
    @Test func keptConnectionOfSSHStays() async throws {
        let kept = "(exec -a 'ssh: /tmp/ssh-pi1 [mux]' /dev/shm/ssh 1000 >/dev/null 2>&1 &)"
        let stays = try await Following()(
            runbook("cp /bin/sleep /dev/shm/ssh\n\(kept)", "pkill -x ssh && echo there"))
        #expect(stays.end == .followed)
        #expect(stays.steps.last?.stdout == "there\n")
        let posing = try await Following()(
            runbook("(exec -a 'ssh: /tmp/ssh-pi1 [mux]' sleep 1000 >/dev/null 2>&1 &)"))
        #expect(posing.message?.contains("left processes behind") == true)
    }

    @Test func endedOnesAreNotInTheNextStep() async throws {
        try await Following.inFolder { folder in
            try await OperatorShell.with(Following().launch(folder: folder)) { shell in
                let first = try await shell.run(
                    ShellStep(
                        file: "R.md", firstLine: 1, lastLine: 1,
                        script: "(trap '' TERM; while :; do :; done) &"),
                    deadline: .seconds(30))
                #expect(first.notes.left.count == 1)
                let second = try await shell.run(
                    ShellStep(file: "R.md", firstLine: 1, lastLine: 1, script: "echo x"),
                    deadline: .seconds(30))
                #expect(second.notes.left.isEmpty)
                #expect(second.end == .finished(0))
            }
        }
    }

    @Test func processThatEndsByItselfIsNotLeftBehind() async throws {
        let outcome = try await Following()(runbook("echo a > >(sleep 0.05; cat)"))
        #expect(outcome.message == nil)
        #expect(outcome.steps.first?.stdout == "a\n")
    }

    @Test func closedOutputIsTheBlocksAlone() async throws {
        let outcome = try await Following()(runbook("echo a; exec >&- 2>&-", "echo b"))
        #expect(outcome.end == .followed)
        #expect(outcome.steps.map(\.stdout) == ["a\n", "b\n"])
    }

    @Test func binaryOutputIsText() async throws {
        let outcome = try await Following()(
            runbook("printf '\\036\\377\\000\\036x'; printf '\\036'", "echo b"))
        #expect(outcome.steps.map(\.stdout) == ["\u{1E}\u{FFFD}\0\u{1E}x\u{1E}", "b\n"])
    }

    @Test(arguments: [Following.Processes.own, .shared])
    func cancellationEndsTheShell(processes: Following.Processes) async throws {
        try await Following.inFolder { folder in
            let launch = Following(processes: processes).launch(folder: folder)
            // No pipe holds so much, so the first line has been read when the file appears.
            let step = ShellStep(
                file: "R.md", firstLine: 1, lastLine: 1,
                script: "echo a; head -c 4M /dev/zero; >\(folder)/runs; sleep 1000")
            let task = Task {
                try await OperatorShell.with(launch) { try await $0.run(step, deadline: .seconds(60)) }
            }
            try await eventually("the step runs", within: .seconds(20)) {
                try? SharedPath(folder + "/runs").text()
            }
            task.cancel()
            let result = try await task.value
            #expect(result.end == .cancelled)
            #expect(result.stdout.text.hasPrefix("a\n"))
        }
    }

    /// Without a pid namespace a process can escape the group and keep the pipes open, but the step ends without it.
    @Test func escapedProcessHoldsNobodyUp() async throws {
        let clock = ContinuousClock()
        let start = clock.now
        let outcome = try await Following(processes: .shared)(runbook("setsid sleep 60 &\necho a"))
        #expect(outcome.steps.first?.stdout == "a\n")
        #expect(clock.now - start < .seconds(45))
    }

    @Test(arguments: [Following.Processes.own, .shared])
    func theHostIsOutOfReach(processes: Following.Processes) async throws {
        try await Following.inFolder { other in
            let outcome = try await Following(processes: processes)(
                runbook("[ ! -e \(other) ]; [ ! -w /usr ]; readlink /proc/self/ns/net"))
            #expect(outcome.end == .followed)
            let hostsNetwork = try FileManager.default.destinationOfSymbolicLink(atPath: "/proc/self/ns/net")
            #expect(outcome.steps.first?.stdout != hostsNetwork + "\n")
        }
    }

    @Test func shellThatCannotStartSaysWhy() async throws {
        try await Following.inFolder { folder in
            let launch = ShellLaunch(
                command: ["/bin/sh", "-c", "echo no such place >&2; exit 1"], folder: folder)
            let error = await #expect(throws: OperatorError.self) {
                try await OperatorShell.with(launch) { _ in }
            }
            #expect(error?.description.contains("no such place") == true)
        }
    }
}
