import Testing

@testable import Boundary

@Suite("The operator's networks") struct ProdNetworksTests {
    @Test func areProdsBesideTheLabsNodes() throws {
        #expect(try ProdAddresses(networks: [String]()).finding(in: "curl 203.0.113.77") == nil)
        let prod = try ProdAddresses(networks: ["203.0.113.0/24", "198.51.100.7", "2001:db8:17::/48"])
        #expect(prod.finding(in: "curl 203.0.113.77")?.address == "203.0.113.77")
        #expect(prod.finding(in: "curl 198.51.100.7") != nil)
        #expect(prod.finding(in: "curl 198.51.100.8") == nil)
        #expect(prod.finding(in: "ping 192.168.1.202") != nil)
    }

    @Test(arguments: [
        (
            "prod",
            "is not an IPv4 or IPv6 network in plain form; write it like 203.0.113.0/24 or 2001:db8::/48"
        ),
        (
            "203.0.113",
            "is not an IPv4 or IPv6 network in plain form; write it like 203.0.113.0/24 or 2001:db8::/48"
        ),
        (
            "203.0.113.0/24/8",
            "is not an IPv4 or IPv6 network in plain form; write it like 203.0.113.0/24 or 2001:db8::/48"
        ),
        ("203.0.113.0/33", "has no prefix length of 0 to 32 after the slash"),
        ("2001:db8::/x", "has no prefix length of 0 to 128 after the slash"),
        ("203.0.113.7/24", "is not the first address of its network; did you mean 203.0.113.0/24?"),
        ("2001:db8::1/48", "is not the first address of its network; did you mean 2001:db8::/48?"),
        (
            "10.0.0.0/8",
            "contains the sandbox's own network 10.77.0.0/24, which must stay reachable; list only prod's networks"
        ),
        (
            "0.0.0.0/0",
            "contains the sandbox's own network 10.77.0.0/24, which must stay reachable; list only prod's networks"
        ),
        ("127.0.0.1", "contains loopback 127.0.0.0/8, which must stay reachable; list only prod's networks"),
        ("::1", "contains loopback ::1, which must stay reachable; list only prod's networks"),
    ])
    func areToldWhatIsWrong(_ entry: String, _ why: String) {
        let error = #expect(throws: InvalidNetwork.self) { try ProdAddresses(networks: [entry]) }
        #expect(error?.description == "`\(entry)` \(why)")
    }

    /// The proof tries the operator's networks too.
    @Test func areTriedByTheProof() throws {
        let prod = try ProdAddresses(networks: ["203.0.113.0/24", "2001:db8:17::/48"])
        #expect(
            WallProbe.command(trying: prod)[5]
                == "192.168.1.201,192.168.1.202,192.168.1.203,203.0.113.0,203.0.113.255,2001:db8:17::,"
                + "2001:db8:17:ffff:ffff:ffff:ffff:ffff,192.0.2.1,2001:db8::1")
    }

    @Test(arguments: ["", "/", "pi1", "203.0.113.9/24", "10.77.0.0/16"])
    func aListWithSomethingElseIsRefused(_ entry: String) {
        let error = #expect(throws: InvalidNetwork.self) { try ProdAddresses(networks: [entry]) }
        #expect(error?.text == entry)
    }
}
