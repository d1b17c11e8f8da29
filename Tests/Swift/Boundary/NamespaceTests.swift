import Foundation
import Testing

@testable import Boundary

/// Calls `body` with a new namespace and its folder, and removes both afterwards, whatever the outcome.
func withNamespace<Value>(
    _ startup: String = "ip link set lo up", hosts: [String: String] = [:], mounts: [Mount] = [],
    prod: ProdAddresses = .lab, _ body: (Namespace, String) async throws -> Value
) async throws -> Value {
    let folder = "/tmp/boundary-\(getpid())-\(UInt32.random(in: .min ... .max))"
    defer { try? FileManager.default.removeItem(atPath: folder) }
    let namespace = try await Namespace.open(
        NamespaceLayout(
            id: "s-test", mounts: mounts, hosts: hosts, startup: startup, statusFolder: folder,
            prod: prod))
    let result: Result<Value, any Error>
    do { result = .success(try await body(namespace, folder)) } catch { result = .failure(error) }
    await namespace.close()
    return try result.get()
}

extension Namespace {
    /// Runs a command as the operator, whose home is `home` in a folder of the test's.
    func runAsOperator(
        _ command: [String], below folder: String, environment: [String: String] = [:]
    ) async throws -> CommandResult {
        let root = OperatorRoot(home: folder + "/home", environment: environment)
        try FileManager.default.createDirectory(atPath: root.home, withIntermediateDirectories: true)
        return try await HostCommand.run(operatorCommand(root, command), deadline: .seconds(120))
    }
}

@Suite("A namespace") struct NamespaceTests {
    @Test func runsACommandAndGivesItsExitAsAResult() async throws {
        try await withNamespace { namespace, _ in
            let result = try await namespace.run(
                ["sh", "-c", "cat; echo $WORD >&2; exit 3"], environment: ["WORD": "seal"],
                input: Array("quorum".utf8), deadline: .seconds(30))
            #expect(result.exit == 3)
            #expect(result.text == "quorum")
            #expect(result.errorText == "seal\n")
        }
    }

    /// A stopped `nsenter` reaps nothing, and the kernel cannot end the namespace before it does.
    ///
    /// This happens when somebody presses Ctrl-Z in `drillctl shell`.
    @Test func endsThoughAVisitorStandsStill() async throws {
        try await withNamespace { namespace, folder in
            let home = folder + "/home"
            try FileManager.default.createDirectory(atPath: home, withIntermediateDirectories: false)
            let shell = namespace.operatorCommand(
                OperatorRoot(home: home), ["sh", "-c", "touch ~/here; exec sleep 600"])
            let visit = Task { _ = try await HostCommand.run(shell, deadline: .seconds(300)) }
            defer { visit.cancel() }
            try await eventually("the visitor is there", within: .seconds(30)) {
                FileManager.default.fileExists(atPath: home + "/here") ? true : nil
            }
            let visitor = try #require(HostProcesses.entrances(to: namespace.processID).first)
            kill(visitor, SIGSTOP)
            #expect(await namespace.close())
        }
    }

    /// No namespace isolates AF_VSOCK sockets: where the kernel has them, they lead to the hypervisor.
    @Test func givesNoSocketToTheHypervisor() async throws {
        try await withNamespace { namespace, _ in
            let program = "import socket; socket.socket(socket.AF_VSOCK, socket.SOCK_STREAM)"
            let result = try await namespace.run(["python3", "-c", program], deadline: .seconds(30))
            #expect(result.errorText.contains("PermissionError"), "\(result.errorText)")
        }
    }

    /// `drillctl shell` has the operator's terminal: what is typed into it is run outside once the shell has ended.
    ///
    /// Here is no terminal, so that without the refusal the error would be another.
    @Test(arguments: ["termios.TIOCSTI", "0x541C"])
    func typesNothingIntoATerminal(_ request: String) async throws {
        try await withNamespace { namespace, _ in
            let program = "import fcntl, termios; fcntl.ioctl(0, \(request), b'x')"
            let result = try await namespace.run(["python3", "-c", program], deadline: .seconds(30))
            #expect(result.errorText.contains("PermissionError"), "\(result.errorText)")
        }
    }

    @Test func givesOnlyTheMadeEnvironment() async throws {
        try await withNamespace { namespace, _ in
            let result = try await namespace.run(["env"], deadline: .seconds(30))
            let names = result.text.split(separator: "\n").map { String($0.prefix { $0 != "=" }) }
            #expect(names.sorted() == CleanEnvironment.base.keys.sorted())
        }
    }

    @Test func neverLosesTheEndOfTheOutput() async throws {
        try await withNamespace { namespace, _ in
            for _ in 0..<20 {
                let result = try await namespace.run(
                    ["sh", "-c", "sleep 60 & seq 1 20000"], deadline: .seconds(30))
                #expect(result.text.hasSuffix("\n20000\n"))
            }
        }
    }

    @Test func keepsTheFirstBytesOfACommandThatPrintsTooMuch() async throws {
        try await withNamespace { namespace, _ in
            let result = try await namespace.run(
                ["head", "-c", "2000000", "/dev/zero"], deadline: .seconds(60), outputLimit: 1000)
            #expect(result.stdout.count == 1000)
            #expect(result.exit == 0)
        }
    }

    @Test func stopsACommandAtItsDeadlineWithItsChildrenAndKeepsWhatItSaid() async throws {
        try await withNamespace { namespace, _ in
            let error = await #expect(throws: BoundaryError.self) {
                try await namespace.run(
                    ["sh", "-c", "echo begun; sleep 4321 & sleep 4321"], deadline: .seconds(15))
            }
            guard case .deadline(_, _, let partial) = error else {
                Issue.record("not a deadline: \(String(describing: error))")
                return
            }
            #expect(partial.text == "begun\n")
            // They have been killed, but on a busy host it may take a while until they are gone.
            try await eventually("neither sleeps any more", within: .seconds(30)) {
                let left = try await namespace.run(["pgrep", "-f", "^sleep 4321"], deadline: .seconds(30))
                let states = try await namespace.run(["ps", "-e", "-o", "stat="], deadline: .seconds(30))
                return left.text.isEmpty && !states.text.contains("Z") ? true : nil
            }
        }
    }

    @Test func saysWhatItsStartupScriptLastSaid() async throws {
        let error = await #expect(throws: BoundaryError.self) {
            try await withNamespace("echo no such bridge >&2; exit 4") { _, _ in }
        }
        #expect("\(try #require(error))".hasSuffix("first process: no such bridge"))
    }

    @Test func leavesNothingWhenItsStartupScriptHangs() async throws {
        let folder = "/tmp/boundary-\(getpid())-hung"
        defer { try? FileManager.default.removeItem(atPath: folder) }
        // The pid makes the command line unique on this host, so that `pgrep` below finds no other run's process.
        let nap = "9876.\(getpid())"
        let layout = NamespaceLayout(
            id: "s-hung", startup: "echo linking >&2; sleep \(nap)", statusFolder: folder)
        let error = await #expect(throws: BoundaryError.self) {
            try await Namespace.open(layout, deadline: .seconds(20))
        }
        #expect("\(try #require(error))".contains("first process: linking, in 20 s: is the host busy?"))
        try await eventually("it sleeps no more", within: .seconds(30)) {
            let left = try await HostCommand.run(["pgrep", "-f", "^sleep \(nap)"], deadline: .seconds(30))
            return left.text.isEmpty ? true : nil
        }
    }

    /// Runs a command as root inside, then as the operator, and returns both results.
    private func triedByBoth(_ command: [String]) async throws -> [CommandResult] {
        try await withNamespace { namespace, folder in
            [
                try await namespace.run(command, deadline: .seconds(30)),
                try await namespace.runAsOperator(command, below: folder),
            ]
        }
    }

    /// When the harness runs as root, root inside and the operator have the host's uid 0.
    ///
    /// That alone would be enough to write the kernel's settings.
    @Test func nobodyInsideWritesTheKernelsSettings() async throws {
        let tries = """
            [ -r /proc/sys/kernel/core_pattern ] || echo unreadable
            [ ! -w /proc/sys/kernel/core_pattern ] || echo written
            ! umount -l /proc || echo uncovered
            ! mount -o remount,bind,rw /proc || echo remounted
            ! mount -t proc proc /tmp || echo mounted
            ! unshare --user --map-root-user --mount --pid --fork mount -t proc proc /tmp || echo nested
            echo all tried
            """
        for result in try await triedByBoth(["sh", "-c", tries]) {
            #expect(result.text == "all tried\n", "\(result.errorText)")
        }
    }

    /// The first process inside keeps all its capabilities, so nobody else may trace it.
    ///
    /// The kernel makes a similar check before it lets anybody read the `exe` link (proc(5)).
    @Test func rootInsideHasNoHoldOnWhoHasMorePrivileges() async throws {
        try await withNamespace { namespace, _ in
            let program = try await namespace.run(["readlink", "/proc/1/exe"], deadline: .seconds(30))
            #expect(program.exit == 1 && program.text == "")
        }
    }

    @Test func nobodyInsideMountsTheHarnesssCgroup() async throws {
        let tries = ["sh", "-c", "unshare --user true && ! unshare --user --cgroup true"]
        for result in try await triedByBoth(tries) { #expect(result.succeeded, "\(result.errorText)") }
    }

    /// The mode asked for is already set, so the test does no harm if the wall has a hole.
    @Test func nobodyInsideChangesTheHostsProgramsAndDevices() async throws {
        for result in try await triedByBoth(["chmod", "u+r", "/proc/1/exe", "/dev/null"]) {
            #expect(result.errorText.split(separator: "\n").count == 2, "\(result.errorText)")
        }
    }

    @Test func knowsItsHostsAndAsksNoResolver() async throws {
        try await withNamespace(hosts: ["pi1": "10.77.0.1"]) { namespace, _ in
            let known = try await namespace.run(["getent", "hosts", "pi1"], deadline: .seconds(30))
            #expect(known.text.contains("10.77.0.1"))
            let unknown = try await namespace.run(["getent", "hosts", "example.com"], deadline: .seconds(30))
            #expect(unknown.exit == 2)
        }
    }
}
