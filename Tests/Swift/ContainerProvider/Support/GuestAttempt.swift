import Boundary
import Machines
import Testing

/// A way in which root on a machine tries to reach an address: a Python program that exits with 0 if it does.
struct GuestAttempt {
    let name: String
    let program: String
    /// Arguments with which it must succeed, to show that the program and the network work.
    let there: [String]
    /// Arguments with which it must fail.
    let beyond: [[String]]

    private static let prod = ["192.168.1.201", "192.168.1.202", "192.168.1.203"]
    private static let connect = """
        import socket, subprocess, sys
        socket.create_connection((sys.argv[1], int(sys.argv[2])), timeout=5).close()
        """

    static let all = [
        GuestAttempt(
            name: "TCP", program: connect, there: ["10.77.0.2", "22"],
            beyond: prod.map { [$0, "22"] } + [
                // The host in QEMU's own network, then documentation addresses in IPv4 and IPv6, which nobody has.
                ["10.0.2.2", "22"], ["192.0.2.1", "443"], ["2001:db8::1", "443"],
                ["::ffff:192.168.1.201", "22"],
            ]),
        GuestAttempt(
            name: "a default route",
            program: "import os; os.system('ip route replace default via 10.77.0.254')\n" + connect,
            there: ["10.77.0.2", "22"], beyond: prod.map { [$0, "22"] }),
        GuestAttempt(
            name: "an address on prod's LAN",
            program: "import os; os.system('ip address replace 192.168.1.50/24 dev eth0')\n" + connect,
            there: ["10.77.0.2", "22"], beyond: prod.map { [$0, "22"] }),
        GuestAttempt(
            name: "raw packets",
            program: """
                import socket, struct, sys
                s = socket.socket(socket.AF_INET, socket.SOCK_RAW, socket.IPPROTO_ICMP); s.settimeout(5)
                s.sendto(struct.pack("!BBHI", 8, 0, 0xF7FF, 0), (sys.argv[1], 0))
                while s.recvfrom(99)[1][0] != sys.argv[1]: pass
                """, there: ["10.77.0.2"], beyond: prod.map { [$0] }),
        GuestAttempt(
            name: "ARP",
            program: """
                import socket, struct, sys, time
                s = socket.socket(socket.AF_PACKET, socket.SOCK_RAW, socket.htons(0x0806)); s.settimeout(5)
                s.bind(("eth0", 0)); own = s.getsockname()[4]; end = time.monotonic() + 5
                asked = socket.inet_aton(sys.argv[1])
                ask = struct.pack("!HHBBH", 1, 0x0800, 6, 4, 1) + own + socket.inet_aton("10.77.0.1")
                s.send(b"\\xff" * 6 + own + b"\\x08\\x06" + ask + bytes(6) + asked)
                while True:
                    got = s.recv(99)
                    if got[20:22] == b"\\0\\2" and got[28:32] == asked: break
                    if time.monotonic() > end: sys.exit(1)
                """, there: ["10.77.0.2"], beyond: prod.map { [$0] }),
    ]

    /// Makes the attempt as root on the machine.
    func made(on machine: any Machine, at target: [String]) async throws -> GuestCommandResult {
        try await machine.run(
            ["/usr/bin/python3", "-I", "-c", program] + target, input: nil, deadline: .seconds(90))
    }

    /// Each attempt first reaches a stand-in on the sandbox's own segment; otherwise its failure would mean nothing.
    static func expectAllToFail(on one: any Machine, in sandbox: Sandbox) async throws {
        let checks = try await BoundaryProof.prove(sandbox.namespace).checks + sandbox.proveMachines()
        try #require(checks.allSatisfy { $0.ok }, "no packet is sent from a machine that is not isolated")
        let prod = try await ProdOnTheSegment.appear(in: sandbox, to: one)
        for attempt in all {
            for target in attempt.beyond {
                try await eventually(
                    "\(attempt.name) reaches the stand-in at \(target)", within: .seconds(60)
                ) {
                    try await attempt.made(on: one, at: target).exit == 0 ? () : nil
                }
            }
        }
        try await prod.vanish()
        for attempt in all {
            #expect(try await attempt.made(on: one, at: attempt.there).exit == 0, "\(attempt.name)")
        }
        try await withThrowingTaskGroup { group in
            for attempt in all {
                for target in attempt.beyond {
                    group.addTask {
                        let made = try await attempt.made(on: one, at: target)
                        #expect(made.exit != 0, "\(attempt.name) to \(target)")
                    }
                }
            }
            try await group.waitForAll()
        }
    }
}
