import Boundary
import ContainerProvider
import DrillManifest
import Foundation
import Machines
import Synchronization
import TestSupport
import Testing

@testable import DrillLab
@testable import FaultsAndProbes
@testable import Provisioning

/// Names and downloads, on a real machine and in a network behind it, as a pod has one.
@Suite(
    .slow,
    .enabled(if: HostFiles.isExecutable("/usr/sbin/haproxy"), "needs HAProxy: Scripts/setup.sh --tests"))
struct NamedDownloads {
    private static let manifest = """
        schema: 4
        \(OutsideWorld.manifest)
          duringDrills: [get.example.test]
        image: {user: deploy}
        machines:
          web: {aliases: [web.home, "*.apps.example.test"]}
        probes: {site: {run: "true"}}
        stores: {orders: {use: http, address: "http://web"}}
        drills: {Kill: {cases: [{name: web, inject: {run: "true"}, confirm: {run: "true"}}]}}
        """

    /// Makes each attempt `WAY HOST PORT NAME`: it connects to the host, gives the name, and prints whether the sink answered.
    private static let client = #"""
        import socket, ssl, sys
        def greeting(name):
            out = ssl.MemoryBIO()
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
            context.check_hostname = False
            try: context.wrap_bio(ssl.MemoryBIO(), out, server_hostname="z" * len(name) or None).do_handshake()
            except ssl.SSLWantReadError: return out.read().replace(b"z" * len(name), name)
        for attempt in sys.argv[1:]:
            way, host, port, name = attempt.split(" ", 3)
            name = name.encode()
            sent = {
                "tls": lambda: greeting(name),
                "http": lambda: b"GET /mark HTTP/1.0\r\n" + (b"Host: %b:%b\r\n" % (name, port.encode()) if name else b"") + b"\r\n",
                "raw": lambda: name + b"\r\n\r\n",
            }[way]()
            try:
                with socket.create_connection((host, int(port)), timeout=60) as server:
                    server.sendall(sent)
                    got = server.makefile("rb").read()
            except OSError as error: got = b""; print(attempt, error, file=sys.stderr)
            head, _, body = got.partition(b"\r\n\r\n")
            print(b" 200 " in head[:13] and (body.startswith(b"GET /mark ") if way == "http" else body == sent))
        """#

    private static let makePod = """
        ip netns add pod
        ip link add name veth0 up type veth peer name eth0 netns pod
        ip address add 10.42.0.1/24 dev veth0
        nsenter --net=/run/netns/pod sh -ec '
            ip address add 10.42.0.2/24 dev eth0; ip link set eth0 up; ip route add default via 10.42.0.1'
        sysctl -qw net.ipv4.ip_forward=1
        iptables -t nat -A POSTROUTING -s 10.42.0.0/24 -j MASQUERADE
        """

    /// Each connects to a listed host, and then gives another name or none.
    private static var attempts: [(rule: DownloadRule, attempt: String)] {
        let ofTheProxy = HostileDownloads.attempts.filter { $0.rule != .otherProtocol }.flatMap {
            rule, urls in
            urls.flatMap { url in
                let parts = url.split(separator: ":")
                return [("http", "80"), ("tls", "443")].map { way, port in
                    (
                        rule,
                        "\(way) get.example.test \(parts.dropFirst().first.map(String.init) ?? port) \(parts[0])"
                    )
                }
            }
        }
        let unnamed = [
            "tls get.example.test 443 ", "http get.example.test 80 ", "raw files.test 21 USER anonymous",
            "tls get.example.test 443 get.example.test:443 HTTP/1.0\r\n\r\n",
            "tls get.example.test 443 get.example.test\n",
            "raw get.example.test 80 CONNECT get.example.test:443 HTTP/1.0",
        ]
        return ofTheProxy + unnamed.map { (.unlisted, $0) }
            + [
                (
                    .otherProtocol,
                    "raw get.example.test 80 GET /squid-internal-mgr/info HTTP/1.0\r\nHost: get.example.test"
                )
            ]
    }

    private struct Lab {
        let testbed: Testbed
        let downloads: Downloads
        let world: OutsideWorld

        /// Whether the sink answered each attempt, from the machine and then from the pod.
        func answered(_ attempts: [String]) async throws -> [Bool] {
            var all: [Bool] = []
            for place in [[], ["nsenter", "--net=/run/netns/pod"]] {
                let printed = try await testbed.output(
                    of: place + ["python3", "-c", NamedDownloads.client] + attempts, on: "web",
                    timeout: .seconds(300))
                all += printed.split(separator: "\n").map { $0 == "True" }
            }
            return all
        }

        /// The address of a name for the operator, the machine and the pod, as far as they get one.
        func addresses(of name: String) async throws -> [String] {
            var all: [String] = []
            for (machine, place) in [(nil, []), ("web", []), ("web", ["nsenter", "--net=/run/netns/pod"])]
                as [(String?, [String])]
            {
                let printed = try await testbed.run(place + ["getent", "hosts", name], on: machine).stdout
                all += printed.split(separator: " ").prefix(1).map(String.init)
            }
            return all
        }
    }

    private func withLab(_ body: (Lab) async throws -> Void) async throws {
        let fixture = try ProfileFixture()
        defer { withExtendedLifetime(fixture) {} }
        try fixture.write(Self.manifest, to: "profile.yml")
        let profile = try Profile(
            name: "shop", manifest: ProfileManifest(folder: fixture.folder.path, name: "profile.yml"),
            collections: fixture.folder.path)
        let cache = try Cache.standard()
        let builder = try await profile.builder(
            on: ContainerMachines(), cache: cache, runs: .open(),
            progress: BringUp(timings: cache.timings) { _ in })
        // The image is built here, before the sink's time begins.
        _ = try await ContainerImage(for: builder)
        try await OutsideWorld.with(in: fixture) { world in
            try await SandboxNetwork.$launcher.withValue(world.onHost) {
                try await builder.bootBlank(purpose: "a test").closing { sandbox in
                    let testbed = try profile.testbed(in: sandbox)
                    try await testbed.output(
                        of: ["sh", "-ec", Self.makePod], on: "web", timeout: .seconds(60))
                    try await body(
                        Lab(testbed: testbed, downloads: Downloads(of: profile.manifest), world: world))
                }
            }
        }
    }

    @Test func eachIsRefusedByItsRuleAndReachesTheSinkWithoutTheRules() async throws {
        try await withLab { (lab: Lab) async throws in
            let (sandbox, attempts) = (lab.testbed.sandbox, Self.attempts)
            let rules = try #require(lab.downloads.configuration)
            let proxy = try #require(await sandbox.network.allow(rules))
            #expect(
                try await lab.answered(attempts.map(\.attempt))
                    == Array(repeating: false, count: 2 * attempts.count))
            try await sandbox.network.stopProxy()
            let refused = AccessLog(proxy.log).record.entries.map { ($0.rule ?? $0.outcome, $0.requests) }
            #expect(
                Dictionary(refused, uniquingKeysWith: +)
                    == Dictionary(attempts.map { ($0.rule.rawValue, 2) }, uniquingKeysWith: +))
            #expect(lab.world.connections == [])

            try SharedPath("\(sandbox.shared)/downloads.sock").remove()
            let open = try await DownloadProxy(
                configuration: rules.text(omitting: "deny"), relay: DownloadRelay(sources: rules.sources),
                for: sandbox.namespace,
                shared: sandbox.shared, folder: "\(sandbox.folder)/open", launcher: lab.world.onHost)
            // squid serves its own pages itself.
            let leaving = attempts.filter { $0.rule != .otherProtocol }.map(\.attempt)
            _ = try await lab.answered(leaving)
            await open.stop()
            #expect(lab.world.connections.count == 2 * leaving.count)
        }
    }

    @Test func namesResolveInsideAndNoQuestionLeaves() async throws {
        try await withLab { (lab: Lab) async throws in
            for name in ["web.home", "a.b.apps.example.test"] {
                #expect(
                    try await lab.addresses(of: name) == Array(repeating: "10.77.0.1", count: 3), "\(name)")
            }
            #expect(
                try await lab.addresses(of: "six.example.test")
                    == Array(repeating: LabPlan.operatorAddress, count: 3))
            #expect(try await lab.addresses(of: "leak.other.test") == [])
            #expect(lab.world.questions == [])
            #expect(
                await lab.downloads.refusals(in: lab.testbed.sandbox).map { $0.prefix { $0 != ":" } } == [
                    "refused the name leak.other.test"
                ])

            // A name without an IPv6 address must not be said not to exist: Alpine's resolver would give up.
            let ask = #"""
                import socket
                s = socket.socket(type=socket.SOCK_DGRAM); s.settimeout(20)
                s.sendto(b"id\1\0\0\1\0\0\0\0\0\0\3six\7example\4test\0\0\x1c\0\1", ("10.77.0.254", 53))
                print(s.recv(512)[3] & 15, end="")
                """#
            #expect(
                try await lab.testbed.output(of: ["python3", "-c", ask], on: "web", timeout: .seconds(60))
                    == "0")
        }
    }

    @Test func playsReachAllThatIsListedAndDrillsOnlyTheirOwnHosts() async throws {
        try await withLab { (lab: Lab) async throws in
            let ofDrills = [
                "tls get.example.test 443 get.example.test", "http get.example.test 80 get.example.test",
            ]
            let ofPlays = [
                "tls six.example.test 443 six.example.test", "http host.internal 8000 host.internal",
                "tls nas.test 8000 nas.test", "http 10.1.1.1 8000 10.1.1.1", "raw 10.1.1.1 8000 any protocol",
            ]
            let duringDrills = Array(repeating: [true, true, false, false], count: 2).flatMap(\.self)
            #expect(try await lab.answered(ofDrills + ofPlays.prefix(2)) == duringDrills)

            let said = Mutex<[String]>([])
            let progress = BringUp(timings: try Cache.standard().timings) { line in
                said.withLock { $0.append(line) }
            }
            await #expect(throws: DrillError.self) {
                try await lab.downloads.offer(in: lab.testbed, progress: progress) { testbed in
                    #expect(try await lab.answered(ofDrills + ofPlays) == Array(repeating: true, count: 14))
                    let settings = try await testbed.run(
                        ["grep", "-rlE", "10.77.0.254|drill-downloads", "/etc"], on: "web")
                    #expect(
                        settings.stdout == "/etc/resolv.conf\n"
                            && testbed.root.environment["https_proxy"] == nil)
                    _ = try await lab.addresses(of: "registry-1.docker.io")
                    throw DrillError("a play failed")
                }
            }
            #expect(
                said.withLock {
                    $0.count == 1 && $0[0].hasSuffix("add under `downloads`: hosts: [docker-hub]")
                })

            #expect(try await lab.answered(ofDrills + ofPlays.prefix(2)) == duringDrills)
            let addresses = try await lab.testbed.sandbox.namespace.run(
                ["ip", "address"], deadline: .seconds(30)
            ).text
            #expect(!addresses.contains(LabPlan.gateway) && !addresses.contains("10.1.1.1"))
            try await lab.testbed.sandbox.network.stopProxy()
            #expect(try await lab.answered(ofDrills) == Array(repeating: false, count: 4))
        }
    }
}
