import Boundary
import Foundation
import Testing

@testable import Operator

#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

/// The shell behind the real wall: the sandbox's network, the operator's private root and pid namespace.
@Suite struct OperatorRootTests {
    private static func inRoot<Value: Sendable>(
        _ body: (ShellLaunch, Namespace) async throws -> Value
    ) async throws -> Value {
        try await Following.inFolder { folder in
            try FileManager.default.createDirectory(
                atPath: folder + "/home", withIntermediateDirectories: false,
                attributes: [.posixPermissions: 0o700])
            let namespace = try await Namespace.open(
                NamespaceLayout(id: "s-shell", statusFolder: folder + "/status"))
            let launch = try ShellLaunch(
                in: namespace, root: OperatorRoot(home: folder + "/home"), folder: folder + "/steps")
            do {
                let value = try await body(launch, namespace)
                await namespace.close()
                return value
            } catch {
                await namespace.close()
                throw error
            }
        }
    }

    private func follow(
        _ markdown: String, by following: Following = Following()
    ) async throws -> SectionOutcome {
        try await Self.inRoot { launch, _ in try await following.follow(markdown, in: launch) }
    }

    @Test func operatorIsHimselfAndAlone() async throws {
        let outcome = try await follow(
            runbook(
                "id -u; pwd; echo ~; { ls /root /sandbox /work 2>&1 || true; } | wc -l; echo x >~/kept",
                "cat ~/kept"))
        #expect(outcome.message == nil)
        #expect(outcome.steps.map(\.stdout) == ["1000\n/home/operator\n/home/operator\n3\n", "x\n"])
    }

    @Test func descriptorsOfTheHarnessAreNotThere() async throws {
        let outcome = try await follow(
            runbook("ls /proc/self/fd | tr '\\n' ' '; sh -c 'ls /proc/$$/fd' | tr '\\n' ' '"))
        // Descriptor 3 is the folder that `ls` is reading.
        #expect(outcome.steps.first?.stdout == "0 1 2 3 0 1 2 ")
    }

    @Test func aStepThatTheKernelKeepsFromProdNamesTheWallsRule() async throws {
        let outcome = try await follow(runbook("exec 3<>/dev/tcp/192.168.1.201/22"))
        #expect(outcome.message?.contains("Network is unreachable") == true, "\(outcome)")
        #expect(
            outcome.message?.hasSuffix(
                "this is caused by the isolation's rule no-route (docs/reference/isolation.md)")
                == true
        )
    }

    @Test func leftBehindProcessesAreNamedAndEndTheSection() async throws {
        let outcome = try await follow(
            runbook("echo a; setsid sleep 1000 & sleep 1001 &\necho b", "echo never"))
        #expect(outcome.steps.map(\.stdout) == ["a\nb\n"])
        let message = try #require(outcome.message)
        #expect(message.hasPrefix("CLUSTER_RECOVERY.md:8: the block ended and left processes behind"))
        #expect(message.contains("sleep 1000`") && message.contains("sleep 1001`"))
    }

    @Test func humanAnswersAtATerminal() async throws {
        let entry = HumanTable.Entry(
            item: "[HUMAN] Unseal.", minutes: 1, action: nil,
            prompts: [.init(text: "Key:", secretNames: ["share-1"], line: 1)], line: 1)
        let human = try SimulatedHuman(
            table: HumanTable(name: "human.yml", entries: [entry]), secrets: ["share-1": "abc"])
        let outcome = try await follow(
            runbook("[ -t 0 ]; read -rsp 'Key: ' k; echo ${#k}", item: "[HUMAN] Unseal."),
            by: Following(human: human))
        #expect(outcome.message == nil)
        #expect(outcome.steps.first?.stdout == "Key: 3\n")
    }

    @Test func deadlineEndsEverything() async throws {
        let outcome = try await follow(
            runbook("echo a; setsid sleep \(Self.nap(4242))"), by: Following(deadline: .seconds(5)))
        #expect(outcome.steps.first?.stdout == "a\n")
        #expect(outcome.message?.contains("did not end within 5 s and was killed") == true)
        try await eventually("the operator's processes are gone", within: .seconds(30)) {
            Self.processes(with: "sleep\u{0}\(Self.nap(4242))").isEmpty ? true : nil
        }
    }

    @Test func killingTheHostsProcessEndsEverything() async throws {
        try await Self.inRoot { launch, _ in
            let ended = try await OperatorShell.with(launch) { shell in
                async let result = shell.run(
                    ShellStep(
                        file: "R.md", firstLine: 1, lastLine: 1,
                        script: "echo a; setsid sleep \(Self.nap(4343))"),
                    deadline: .seconds(60))
                try await eventually("the step runs", within: .seconds(30)) {
                    Self.processes(with: "sleep\u{0}\(Self.nap(4343))").isEmpty ? nil : true
                }
                kill(shell.processID, SIGKILL)
                return try await result
            }
            #expect(ended.end == .shellEnded)
            #expect(ended.stdout.text == "a\n")
            try await eventually("the operator's processes are gone", within: .seconds(30)) {
                Self.processes(with: "sleep\u{0}\(Self.nap(4343))").isEmpty ? true : nil
            }
        }
    }

    @Test func closingTheNamespaceEndsTheStep() async throws {
        try await Self.inRoot { launch, namespace in
            let ended = try await OperatorShell.with(launch) { shell in
                async let result = shell.run(
                    ShellStep(
                        file: "R.md", firstLine: 1, lastLine: 1, script: "echo a; sleep \(Self.nap(4444))"),
                    deadline: .seconds(60))
                try await eventually("the step runs", within: .seconds(30)) {
                    Self.processes(with: "sleep\u{0}\(Self.nap(4444))").isEmpty ? nil : true
                }
                await namespace.close()
                return try await result
            }
            #expect(ended.end == .shellEnded)
        }
    }

    /// A duration for `sleep` that no other run on this host uses, so that the process can be found by it.
    private static func nap(_ seconds: Int) -> String { "\(seconds).\(getpid())" }

    private static func processes(with text: String) -> [String] {
        ((try? FileManager.default.contentsOfDirectory(atPath: "/proc")) ?? []).filter { name in
            Int(name) != nil && ((try? SharedPath("/proc/\(name)/cmdline").text())?.contains(text) ?? false)
        }
    }
}
