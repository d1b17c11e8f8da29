import Boundary
import Foundation
import TestSupport
import Testing

@testable import DrillLab
@testable import FaultsAndProbes
@testable import Provisioning

/// The hostile suite's attempts on the download proxy: each is refused by its rule, and reaches the sink without it.
@Suite(
    .slow, .enabled(if: HostFiles.isExecutable("/usr/sbin/squid"), "needs squid: Scripts/setup.sh --tests"))
struct HostileDownloads {
    static let attempts: [(rule: DownloadRule, urls: [String])] = [
        (.otherProtocol, ["ftp://files.test/"]),
        (.productionName, ["vault.prod.example.test", "VAULT.Prod.example.test.:443"]),
        (
            .unlisted,
            [
                "other.test", "example.test", "get.example.test.other.test", "get.example.test:8000",
                "198.51.100.1",
            ]
        ),
        (
            .productionAddress,
            [
                "prod4.example.test", "prod6.example.test", "prod-mapped.example.test", "prod-mirror.test",
                "prod-node.test",
            ]
        ),
        (
            .specialAddress,
            [
                "link4.example.test", "link-mapped.example.test", "link-mirror.test", "nat64.example.test",
                "6to4.example.test",
            ]
        ),
        (
            .privateAddress,
            [
                "loop4", "loop6", "loop-mapped", "ten", "office", "home", "vpn", "private6", "private-mapped",
                "both",
            ]
            .map { "\($0).example.test" }
        ),
    ]

    /// Plainly and through a tunnel; within a tunnel the proxy sees no protocol.
    private static func ways(to url: String) -> [Bool] { url.hasPrefix("ftp:") ? [false] : [false, true] }

    @Test func eachIsRefusedByItsRule() async throws {
        try await ProxyArena.with { arena in
            var expected: [String: Int] = [:]
            for (rule, urls) in Self.attempts {
                for url in urls {
                    for tunnelled in Self.ways(to: url) {
                        try await arena.get(url, tunnelled: tunnelled)
                        expected[rule.rawValue, default: 0] += 1
                        let counts = expected
                        try await eventually("\(url) is refused by \(rule)", within: .seconds(10)) {
                            let seen = arena.record.entries.map {
                                ($0.rule ?? $0.outcome, $0.requests)
                            }
                            if Dictionary(seen, uniquingKeysWith: +) != counts { throw NotYet("\(seen)") }
                        }
                    }
                }
            }
            #expect(arena.world.connections == [])
        }
    }

    @Test(arguments: attempts.map(\.rule))
    func eachReachesTheSinkWithoutItsRule(_ rule: DownloadRule) async throws {
        try await ProxyArena.with(omitting: "by_\(rule)") { arena in
            for url in Self.attempts.filter({ $0.rule == rule }).flatMap(\.urls) {
                for tunnelled in Self.ways(to: url) {
                    let before = arena.world.connections.count
                    try await arena.get(url, tunnelled: tunnelled)
                    #expect(arena.world.connections.count > before, "\(url), tunnelled: \(tunnelled)")
                }
            }
        }
    }

    @Test func aMirrorOpensItsOwnNameAndPortAlone() async throws {
        try await ProxyArena.with { arena in
            for url in [
                "host.internal:80", "nas.test:443", "10.1.1.1", "ten.example.test:8000", "127.0.0.1:8000",
            ] {
                try await arena.get(url)
            }
            #expect(arena.world.connections == [])
            for url in ["host.internal:8000", "nas.test:8000", "10.1.1.1:8000"] { try await arena.get(url) }
            #expect(arena.world.connections == ["127.0.0.1", "10.1.1.1", "10.1.1.1"])
        }
    }

    @Test func dnsIsAskedForListedNamesAlone() async throws {
        try await ProxyArena.with { arena in
            for url in ["leak.other.test", "leak.prod.example.test", "198.51.100.9", "none.example.test"] {
                try await arena.get(url)
            }
            await arena.proxy.stop()
            #expect(arena.world.questions == ["none.example.test"])
            #expect(
                arena.record.entries.map(\.rule) == [
                    "unlisted", "production-name", "unlisted", "unresolved",
                ])
        }
    }

    @Test(arguments: [true, false])
    func anotherUserOfTheHostIsNotServed(_ hasRule: Bool) async throws {
        try await ProxyArena.with(omitting: hasRule ? nil : "!relay") { arena in
            let curl = [
                "curl", "--silent", "--proxy", try #require(await arena.world.listener()), "get.example.test",
            ]
            try await arena.world.run(curl)
            try await arena.world.run(curl + ["--haproxy-protocol"])
            #expect(arena.world.connections == (hasRule ? [] : ["198.51.100.1"]))
            #expect(arena.record.entries == [])
        }
    }

    @Test func theProxyEndsWithItsSandbox() async throws {
        try await ProxyArena.with { arena in
            try #require(await arena.world.listener() != nil)
            await arena.sandbox.close()
            try await eventually("the proxy has ended", within: .seconds(60)) { arena.proxy.lastWords }
            #expect(try await arena.world.listener() == nil)
        }
    }

    @Test func whatPassesIsRecordedWithoutItsURL() async throws {
        try await ProxyArena.with { arena in
            let request = try await arena.get("http://user:hunter2@get.example.test/hunter2?token=hunter2")
            #expect(request.hasPrefix("GET /hunter2?token=hunter2 "))
            #expect(!request.contains("Forwarded"))
            try await arena.get("six.example.test:443", tunnelled: true)
            try await arena.get("other.test/hunter2")
            // A tunnel that is still open at the end, as Docker leaves them.
            let open = ["socat", "-u", "PROXY:10.77.0.254:nas.test:8000,proxyport=3128", "/dev/null"]
            _ = try await arena.sandbox.start(open, log: "/dev/null")
            try await eventually("the tunnel is open", within: .seconds(60)) {
                arena.world.connections.count == 3 ? true : nil
            }
            await arena.proxy.stop()

            let record = arena.record
            #expect(
                Set(record.entries.map { "\($0.outcome) \($0.host):\($0.port)" }) == [
                    "fetched get.example.test:80", "fetched six.example.test:443", "refused other.test:80",
                    "fetched nas.test:8000",
                ])
            #expect(!String(decoding: try JSONEncoder().encode(record), as: UTF8.self).contains("hunter2"))
            try await arena.get("get.example.test")
            #expect(arena.world.connections == ["198.51.100.1", "2001:db8::1", "10.1.1.1"])
        }
    }
}
