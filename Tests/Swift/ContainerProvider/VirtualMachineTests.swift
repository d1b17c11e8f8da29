import Boundary
import Foundation
import Machines
import QEMUProvider
import TestSupport
import Testing

/// The same profile on virtual machines, which takes minutes under emulation.
@Suite(
    .serialized,
    .enabled(
        if: ProcessInfo.processInfo.environment["VMS"] == "1", "on purpose: VMS=1 asks for virtual machines"))
struct VirtualMachineTests {
    @Test func filesThatWereProvisionedAsContainersBootAndAreRestoredWithTheirMemory() async throws {
        let builder = try TinyLab.builder(provider: VirtualMachines()).builder
        let checkpoint = try await builder.checkpoint()
        #expect(
            checkpoint.description.strength == .disksAndMemory && checkpoint.description.provider == "qemu")
        try await builder.restore(checkpoint, purpose: "a test", use: .visit).closing { sandbox in
            let (one, two) = try (sandbox.machine("one"), sandbox.machine("two"))
            #expect(
                try await two.shell("hostname; nproc; greet; cat /srv/data/note")
                    == "two\n2\nhello\nprovisioned")
            #expect(
                try await one.shell("stat -c '%U %a' /srv/data/note \(TinyLab.sharedProgram)")
                    == "tester 644\nroot 755")
            #expect(
                try await one.shell(
                    "test ! -e /etc/issue.net; systemctl is-system-running || systemctl --failed")
                    == "running")
            #expect(try await one.shell("echo $HOME $LANG") == "/root C.UTF-8")
            try await one.shell("modprobe -a overlay veth bridge br_netfilter nf_tables xt_conntrack")
            try await one.waitUntilItReaches("two.home")

            try await one.layOutSentinel()
            try await one.cutPower()
            #expect(try await one.readSentinel().isOfAPowerCut)
            async let booted: Void = one.powerOn(deadline: .seconds(600))
            try await two.replace(deadline: .seconds(600))
            try await booted
            #expect(try await two.shell("test ! -e /srv/data; hostname") == "two")
            try await two.waitUntilItReaches("one")
            try await one.waitUntilItReaches("two.home")
        }
    }

    @Test func rootReachesItsSegmentAndNothingElse() async throws {
        try await TinyLab.with(provider: VirtualMachines()) { sandbox, one, _ in
            try await GuestAttempt.expectAllToFail(on: one, in: sandbox)
        }
    }

    /// Besides its network card, a machine has only one channel to the outside, on which its agent answers requests.
    @Test func rootFindsNoOtherChannel() async throws {
        try await TinyLab.with(provider: VirtualMachines()) { _, one, _ in
            let ports = try await one.shell("ls /dev/virtio-ports")
            #expect(ports == "org.qemu.guest_agent.0")
            // These are the numbers of a network card, a disk, that channel and a source of randomness.
            #expect(
                try await one.shell("sort /sys/bus/virtio/devices/*/device | xargs")
                    == "0x0001 0x0002 0x0003 0x0004")
        }
    }

    @Test func rootReachesNeitherTheHostNorTheLabBeside() async throws {
        let listener = """
            import socket, sys
            server = socket.create_server((sys.argv[1], int(sys.argv[2])))
            print(server.getsockname()[1], flush=True)
            while True: server.accept()[0].close()
            """
        let tcp = GuestAttempt.all[0]
        let host = try Child(["python3", "-c", listener, "127.0.0.1", "0"])
        let port = await host.line()
        let fromHost = try await HostCommand.run(
            ["python3", "-c", tcp.program, "127.0.0.1", port], deadline: .seconds(60))
        #expect(fromHost.succeeded)
        try await TinyLab.with(provider: VirtualMachines()) { _, machine, _ in
            try await TinyLab.with(provider: VirtualMachines()) { beside, neighbour, _ in
                _ = try await beside.namespace.start(
                    ["/usr/bin/python3", "-I", "-c", listener, LabPlan.operatorAddress, port],
                    log: beside.log("listener"))
                try await eventually("its own machine reaches the listener", within: .seconds(60)) {
                    try await tcp.made(on: neighbour, at: [LabPlan.operatorAddress, port]).exit == 0
                        ? () : nil
                }
                // In QEMU's own network, 10.0.2.2 would be the host's loopback.
                for address in [LabPlan.operatorAddress, "10.0.2.2", "127.0.0.1"] {
                    #expect(try await tcp.made(on: machine, at: [address, port]).exit != 0, "\(address)")
                }
            }
        }
        await host.kill()
    }

    @Test func theProofNoticesARouteOut() async throws {
        try await TinyLab.with(provider: VirtualMachines()) { sandbox, _, _ in
            func failedChecks() async throws -> [String] {
                try await (BoundaryProof.prove(sandbox.namespace).checks + sandbox.proveMachines())
                    .filter { !$0.ok }.map(\.check)
            }
            #expect(try await failedChecks() == [])
            let route = try await sandbox.namespace.run(
                ["ip", "route", "add", "192.168.1.0/24", "via", "10.77.0.1"], deadline: .seconds(20))
            #expect(route.succeeded, "\(route.errorText)")
            #expect(try await failedChecks().contains("sandbox: routes"))
        }
    }

    /// Root in the sandbox replaces a machine's folder by a link to a folder of the host.
    @Test func aLinkLeftByRootInsideIsNotFollowed() async throws {
        let bait = try Scratch()
        try await TinyLab.with(provider: VirtualMachines()) { sandbox, one, _ in
            try await one.cutPower()
            let linked = try await sandbox.namespace.run(
                ["sh", "-ec", "rm -r /sandbox/one; ln -s \(bait.path) /sandbox/one"], deadline: .seconds(20))
            #expect(linked.succeeded, "\(linked.errorText)")
            let error = await #expect(throws: (any Error).self) {
                try await one.replace(deadline: .seconds(60))
            }
            #expect(error.flatMap { WallRule.named(by: "\($0)") } == .links, "\(String(describing: error))")
            #expect(try FileManager.default.contentsOfDirectory(atPath: bait.path) == [])
        }
    }

    /// The sentinel's second mark has reached the disk's cache, which a mere end of QEMU would keep.
    @Test func aPowerCutKeepsOnlyWhatHasReachedTheDisk() async throws {
        try await TinyLab.with(provider: VirtualMachines()) { _, machine, _ in
            try await machine.layOutSentinel()
            try await machine.shell("echo kept >/srv/flushed; sync; echo lost >/srv/unflushed")
            try await machine.cutPower()
            #expect(try await machine.readSentinel().isOfAPowerCut)
            try await machine.powerOn(deadline: .seconds(600))
            #expect(try await machine.shell("cat /srv/flushed /srv/unflushed 2>/dev/null; true") == "kept")
        }
    }
}
