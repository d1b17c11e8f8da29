import Boundary
import Foundation
import Machines
import TestSupport
import Testing

@testable import ContainerProvider

@Suite(.slow) struct IsolationTests {
    @Test func theProofHoldsForEveryMachine() async throws {
        try await TinyLab.with { sandbox, _, _ in
            let own = try await BoundaryProof.prove(sandbox.namespace).checks
            let checks = try await sandbox.proveMachines()
            #expect(checks.count == 13)
            for check in own + checks { #expect(check.ok, "\(check.check): \(check.seen)") }
        }
    }

    @Test func everyCheckOfTheProofFailsForAProcessOfTheHost() async throws {
        let probed = try await HostCommand.run(
            ["sh", "-c", IsolationProof.probe, "/usr"], deadline: .seconds(60)
        ).text
        #expect(probed.contains("file /usr"))
        let proof = IsolationProof(process: getpid(), disk: "/nowhere", bridge: ([], "one"), probed: probed)
        // Only root may write the kernel's settings.
        let held = proof.findings.filter { $0.wrong.isEmpty }.map(\.name)
        #expect(held == (geteuid() == 0 ? [] : ["kernel settings of the host"]))
    }

    @Test func rootReachesItsSegmentAndNothingElse() async throws {
        try await TinyLab.with { sandbox, one, _ in
            try await GuestAttempt.expectAllToFail(on: one, in: sandbox)
        }
    }

    /// A process of the host offers a file, sockets and shared memory to everybody.
    @Test func rootFindsNothingOfTheHost() async throws {
        let scratch = try Scratch()
        chmod(scratch.path, 0o755)
        let offer = """
            import ctypes, os, socket, sys
            name = sys.argv[1]
            os.umask(0); open(name + "/file", "w").close()
            sockets = [socket.socket(socket.AF_UNIX), socket.socket(socket.AF_UNIX), socket.socket()]
            for s, address in zip(sockets, [name + "/socket", "\\0" + name, ("127.0.0.1", 0)]): s.bind(address); s.listen()
            libc = ctypes.CDLL(None)
            memory = libc.shmget(0, 4099, 0o1666); libc.shmat(memory, None, 0); libc.shmctl(memory, 0, None)
            print(sockets[2].getsockname()[1], flush=True)
            import signal; signal.pause()
            """
        let host = try Child(["python3", "-c", offer, scratch.path])
        let port = await host.line()
        let attempts = [
            "file": "open(name + '/file')",
            "file through another process": "open(glob.glob('/proc/*/root' + name + '/file')[0])",
            "Unix socket": "socket.socket(socket.AF_UNIX).connect(name + '/socket')",
            "abstract socket": "socket.socket(socket.AF_UNIX).connect('\\0' + name)",
            "loopback": "socket.create_connection(('127.0.0.1', \(port)))",
            "shared memory": "assert ' 4099 ' in open('/proc/sysvipc/shm').read()",
            "process": "assert name in open('/proc/\(host.pid)/cmdline').read()",
        ]
        try await TinyLab.with { _, one, _ in
            for (name, attempt) in attempts {
                let command = ["python3", "-c", "import glob, socket; name = '\(scratch.path)'; \(attempt)"]
                let outside = try await HostCommand.run(command, deadline: .seconds(60))
                #expect(outside.succeeded, "\(name), on the host: \(outside.lastWords)")
                #expect(try await one.run(command, input: nil, deadline: .seconds(60)).exit == 1, "\(name)")
            }
        }
        await host.kill()
    }

    @Test func rootInheritsNothingAndHasNoKeyring() async throws {
        let probe = """
            import ctypes, errno, os, platform
            print(sorted(os.listdir("/proc/self/fd")))
            keyctl = {"x86_64": 250, "aarch64": 219}[platform.machine()]
            print(ctypes.CDLL(None, use_errno=True).syscall(keyctl, 0, -2, 0), errno.errorcode[ctypes.get_errno()])
            print([link for fd in os.listdir("/proc/1/fd") if os.path.isdir(link := "/proc/1/fd/" + fd + "/usr")])
            """
        try await TinyLab.with { _, one, _ in
            let said = try await one.run(["python3", "-c", probe], input: nil, deadline: .seconds(60))
            // The fourth descriptor is the listing's own.
            #expect(said.stdout == "['0', '1', '2', '3']\n-1 ENOSYS\n[]\n", "\(said.stderr)")
        }
    }
}
