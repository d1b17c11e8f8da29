import Boundary
import Machines
import TestSupport
import Testing

/// The default route of a stock server.
@Suite(.slow) struct DefaultRouteTests {
    /// An address for documentation (RFC 5737), which the test gives to the other machine.
    private static let beyond = "198.51.100.7"

    /// The stand-in must be reached while a router has the gateway's address; otherwise a failure would mean nothing.
    @Test func leadsNowhereAndTheProofNoticesAFurtherLink() async throws {
        try await TinyLab.stockServers().closing { sandbox in
            let (one, two) = try (sandbox.machine("one"), sandbox.machine("two"))
            let checks = try await BoundaryProof.prove(sandbox.namespace).checks + sandbox.proveMachines()
            try #require(checks.allSatisfy { $0.ok }, "no packet is sent from a machine that is not isolated")
            #expect(
                try await one.shell("ip route show default").hasPrefix(
                    "default via \(LabPlan.gateway) dev eth0"))

            try await two.shell("ip address add \(Self.beyond)/32 dev lo")
            let refused = try await one.run("bash", "-c", "exec 3<>/dev/tcp/\(Self.beyond)/22")
            #expect(refused.stderr.contains("No route to host"))
            try await two.shell("ip address add \(LabPlan.gateway)/24 dev eth0")
            try await one.waitUntilItReaches(Self.beyond)

            let link = "ip link add name out up type veth peer name far; ip link set dev out master br0"
            try #require(
                try await sandbox.namespace.run(["sh", "-ec", link], deadline: .seconds(20)).succeeded)
            let broken = try await sandbox.proveMachines().filter { !$0.ok }
            #expect(
                broken.map { "\($0.check): \($0.seen)" } == [
                    "machines: default route: not allowed: a link out"
                ])
        }
    }
}
