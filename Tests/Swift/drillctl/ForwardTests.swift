import Boundary
import Foundation
import Testing

/// `drillctl forward` into a real namespace, whose only server answers with what it was sent.
///
/// It listens on the host's loopback on purpose, so `make wall-trace` must not include it.
@Suite struct ForwardTests {
    /// What ``client`` saw while it played the lab's owner and the operator's browser.
    private struct Seen: Decodable {
        var printed: String
        var listening: [String]
        var echoed: Bool
        var socketsInside: [String]
        var exit: Int32
        var openConnectionEnded: Bool
        var listeningAfterwards: [String]
        var errors: String
    }

    private func forward(_ targets: [String], endedBy ending: String) async throws -> Seen {
        var program = try Program()
        let namespace = try await Namespace.open(
            NamespaceLayout(
                id: "s-0001", startup: "ip link set lo up; ip address add 10.77.0.3/32 dev lo",
                statusFolder: "\(program.scratch)/status"))
        do {
            let server = ["python3", "-c", Self.server]
            _ = try await namespace.start(server, log: "\(program.scratch)/server.log")
            try await eventually("the server listens", within: .seconds(60)) {
                try await namespace.run(["ss", "-Hltn"], deadline: .seconds(30)).stdout.first
            }
            try program.write(["home/.keep": ""])
            let door = namespace.operatorCommand(OperatorRoot(home: "\(program.ownCheckout)/home"), [])
            program.environment["DOOR"] = String(decoding: try JSONEncoder().encode(door), as: UTF8.self)
            program.wrapper = ["/usr/bin/python3", "-c", Self.client, ending]
            let ended = try await program.run(["forward"] + targets)
            await namespace.close()
            try #require(ended.exit == 0, "\(ended)")
            return try JSONDecoder().decode(Seen.self, from: Data(ended.out.utf8))
        } catch {
            await namespace.close()
            throw error
        }
    }

    @Test(arguments: [("SIGINT", -2), ("SIGKILL", -9), ("down", 0)] as [(String, Int32)])
    func listensOnLoopbackOnlyAndOnlyWhileItRuns(_ ending: String, _ exit: Int32) async throws {
        let seen = try await forward(["erp.lab.test:443"], endedBy: ending)
        let port = try #require(seen.printed.firstMatch(of: /127\.0\.0\.1:([0-9]+) +-> erp\.lab\.test:443/)).1
        #expect(seen.listening == ["127.0.0.1:\(port)"])
        #expect(seen.echoed)
        #expect(seen.socketsInside.isEmpty, "no socket of the host is handed in")
        #expect(seen.exit == exit, "\(seen.errors)")
        #expect(seen.openConnectionEnded && seen.listeningAfterwards.isEmpty)
    }

    @Test func refusesWhatIsNoMachineOfTheLab() async throws {
        let seen = try await forward(["erp.lab.test:443", "pi4:443"], endedBy: "itself")
        #expect(seen.exit == 2 && seen.printed.isEmpty)
        #expect(seen.errors.contains("pi4 is not a machine of the lab; last seen: erp.lab.test, pi3"))
    }

    private static let server = """
        import socketserver
        class Echo(socketserver.BaseRequestHandler):
            def handle(self):
                while data := self.request.recv(65536): self.request.sendall(data)
        socketserver.ThreadingTCPServer(("10.77.0.3", 443), Echo).serve_forever()
        """

    private static let client = #"""
        import fcntl, json, os, signal, socket, subprocess, sys
        from concurrent.futures import ThreadPoolExecutor
        from pathlib import Path

        signal.alarm(120); os.umask(0o077)
        ending, runs = sys.argv[1], Path(os.environ["DRILL_RUNS"])
        (runs / "leases").mkdir(parents=True); (runs / "s-0001").mkdir()
        lease = open(runs / "leases/s-0001.json", "w"); fcntl.flock(lease, fcntl.LOCK_EX)
        owner = {"pid": os.getpid(), "started": int(Path("/proc/self/stat").read_text().split()[21])}
        json.dump({"id": "s-0001", "owner": owner, "started": 0, "purpose": "drillctl up", "profile": "cluster",
            "machines": ["pi1", "pi2", "pi3"]}, lease)
        lease.flush()
        way = {"machines": {"pi3": "10.77.0.3", "erp.lab.test": "10.77.0.3"}, "door": json.loads(os.environ["DOOR"])}
        (runs / "s-0001/way-in.json").write_text(json.dumps(way))

        def listening(mark):
            lines = subprocess.check_output(["ss", "-Hltunpe"], text=True).splitlines()
            return {line.split()[4]: line for line in lines if mark in line}

        def descendants(pid):
            for children in Path(f"/proc/{pid}/task").glob("*/children"):
                for child in children.read_text().split():
                    yield child
                    yield from descendants(child)

        def foreign_sockets(pid):
            own = {line.split()[9] for line in Path(f"/proc/{pid}/net/tcp").read_text().splitlines()}
            links = [os.readlink(fd) for fd in Path(f"/proc/{pid}/fd").iterdir()]
            # socat makes a pair of Unix sockets for itself.
            own |= {line.split()[6] for line in Path(f"/proc/{pid}/net/unix").read_text().splitlines()}
            return [link for link in links if link.startswith("socket:") and link[8:-1] not in own]

        forward = subprocess.Popen(sys.argv[2:], stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
        seen = dict(printed=forward.stdout.readline() + forward.stdout.readline(), listening=[], echoed=False,
                    socketsInside=[], openConnectionEnded=False, listeningAfterwards=[])
        if seen["printed"]:
            ports = listening(f"pid={forward.pid},")
            seen["listening"] = list(ports)
            address = ("127.0.0.1", int(seen["listening"][0].rpartition(":")[2]))
            held = socket.create_connection(address)
            held.sendall(b"!"); assert held.recv(1) == b"!"
            inside = list(descendants(forward.pid)); assert inside
            seen["socketsInside"] = [link for pid in inside for link in foreign_sockets(pid)]
            # More than any pipe holds, and the end of the answer comes after the end of the request.
            data = os.urandom(1 << 20)
            with socket.create_connection(address) as one, ThreadPoolExecutor() as pool:
                answer = pool.submit(one.makefile("rb").read)
                one.sendall(data); one.shutdown(socket.SHUT_WR)
                seen["echoed"] = answer.result() == data
            if ending == "down":
                os.unlink(lease.name); lease.close()
            else:
                forward.send_signal(getattr(signal, ending))
            seen["openConnectionEnded"] = held.recv(1) == b""
            forward.wait()
            # By inode, since another test may have the port by now.
            inodes = [word for line in ports.values() for word in line.split() if word.startswith("ino:")]
            assert inodes
            seen["listeningAfterwards"] = [port for inode in inodes for port in listening(inode + " ")]
        seen["errors"] = forward.communicate()[1]
        print(json.dumps(seen | {"exit": forward.returncode}))
        """#
}
