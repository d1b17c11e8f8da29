import DrillManifest
import Foundation
import Machines
import Testing

@testable import DrillLab
@testable import FaultsAndProbes
@testable import Provisioning

struct DownloadsTests {
    private func manifest(downloads: String) throws -> ProfileManifest {
        try ProfileFixture().load(
            replacing: "production: {networks: [203.0.113.0/24]}",
            with: "production: {networks: [203.0.113.0/24], names: \"*.prod.test\"}\ndownloads: \(downloads)"
        ).manifest
    }

    @Test(arguments: [
        ("{}", "name at least one of `hosts` or `mirrors`"),
        ("{host: a.test}", "did you mean `hosts`?"),
        ("{hosts: \"https://a.test/\"}", "expected a name such as"),
        ("{hosts: \"a.test:8443\"}", "an address or a port belongs under `mirrors`"),
        ("{hosts: 10.1.1.1}", "an address or a port belongs under `mirrors`"),
        ("{hosts: \"a.test\\nhttp_access allow all\"}", "expected a name such as"),
        ("{hosts: host.internal}", "belongs under `mirrors`"),
        ("{hosts: Git.Prod.test}", "`git.prod.test` is production's (`*.prod.test`)"),
        ("{mirrors: \"*.lan\"}", "without wildcards"),
        ("{mirrors: \"nas.lan:70000\"}", "a port is 1 to 65535"),
        ("{mirrors: \"localhost:8000\"}", "name `host.internal:PORT` under `mirrors`"),
        ("{mirrors: \"apt.prod.test:3142\"}", "`apt.prod.test` is production's"),
        ("{mirrors: 203.0.113.9}", "`203.0.113.9` is production's"),
        ("{mirrors: \"192.168.1.201:3142\"}", "`192.168.1.201` is production's"),
        ("{hosts: dockerhub}", "did you mean `docker-hub`?"),
        ("{hosts: nas}", "list a server of your own under `mirrors`"),
        ("{duringDrills: git.prod.test}", "`git.prod.test` is production's"),
        ("{duringDrills: \"nas.lan:3142\"}", "expected a name such as"),
        ("{duringDrills: host.internal}", "belongs under `mirrors`"),
    ])
    func aMistakeIsNamedByItsLine(_ downloads: String, _ words: String) throws {
        let error = try #require(throws: (any Error).self) {
            try Downloads(of: manifest(downloads: downloads))
        }
        #expect("\(error)".hasPrefix("profile.yml:3: ") && "\(error)".contains(words), "\(error)")
    }

    @Test func drillsReachTheirOwnHostsAndNeverAMirror() throws {
        let downloads = try Downloads(
            of: manifest(
                downloads: "{hosts: [a.test, apt], mirrors: nas.lan, duringDrills: [quay, apt]}"))
        let rules = try #require(downloads.duringDrills)
        #expect(
            rules.sources.map(\.host) == ["quay.io", "*.quay.io"] + HostSet.apt.hosts
                && rules.downloads.mirrors.isEmpty)
        #expect(
            Set(try #require(downloads.configuration).sources.map(\.host)).isSuperset(of: [
                "a.test", "nas.lan", "quay.io",
            ]))
        #expect(try Downloads(of: manifest(downloads: "{hosts: quay}")).duringDrills == nil)
    }

    @Test func aptsServersAreReadFromBothFormatsAndFromListsOfMirrors() throws {
        let apt = try ProfileFixture()
        try apt.write(
            "deb [arch=arm64] http://me:secret@Cache.lan:3142/debian bookworm main\n# deb http://old.test/ x y",
            to: "sources.list")
        try apt.write(
            "Types: deb\nURIs: mirror+file://\(apt.folder.path)/debian.list file:/srv/debs",
            to: "sources.list.d/a.sources")
        try apt.write("https://deb.debian.org/debian\nhttp://localhost/debian\n", to: "debian.list")
        try apt.write("deb http://off.test/ x y", to: "sources.list.d/b.list.save")
        #expect(
            AptServer.all(in: apt.folder.path).map { "\($0.host) \($0.port ?? 0)" } == [
                "cache.lan 3142", "deb.debian.org 0",
            ])
    }

    @Test func podsThatAskARegistryAtEveryStartAreNamed() throws {
        let pods = try [
            ("argocd", "quay.io/argoproj/argocd:v3", "Always", "Running"),
            ("dex", "ghcr.io/dexidp/dex", "Always", "Running"),
            ("web", "nginx", "Always", "Running"), ("redis", "library/redis:7", "IfNotPresent", "Running"),
            ("own", "web.home:5000/own", "Always", "Running"), ("done", "busybox", "Always", "Succeeded"),
        ].map { name, image, policy, phase in
            let json = """
                {"metadata": {"name": "\(name)", "namespace": "n"}, "status": {"phase": "\(phase)"},
                 "spec": {"containers": [{"image": "\(image)", "imagePullPolicy": "\(policy)"}]}}
                """
            return try JSONDecoder().decode(Pod.self, from: Data(json.utf8))
        }
        let check = PullingPods(
            of: try manifest(downloads: "{hosts: [k3s, quay], duringDrills: ghcr}"))
        #expect(
            check.warnings(for: pods).map { $0.split(separator: "cannot reach: ")[1] } == [
                "n/argocd; next: set `IfNotPresent`, or add under `downloads`: duringDrills: [quay]",
                "n/web; next: set `IfNotPresent`, or add under `downloads`: duringDrills: [docker-hub]",
            ])
    }

    @Test func nobodyIsToldToDownloadFromCoreDNSsTestForLoops() {
        let names = ["4547991504243258144.3688648895315093531", "1password.test"]
        let log = AccessLog("", unresolved: names.map { ($0, .unlisted) })
        #expect(log.record.entries.map(\.host) == ["1password.test"])
    }

    @Test func aptIsToldItsSetAndNotItsServiceRecord() {
        let log = AccessLog(
            "", unresolved: ["_http._tcp.deb.debian.org", "deb.debian.org"].map { ($0, .unlisted) })
        #expect(log.refusals.map { $0.hasSuffix("hosts: [apt]") } == [true])
    }

    @Test func theKeyDecidesTheCheckpointOnlyWhereItIs() throws {
        let without = try ProfileFixture().load().manifest
        #expect(try Downloads(of: without).configuration == nil)
        #expect(!without.provisioningKeys.contains("downloads"))
        #expect(
            try manifest(downloads: "{hosts: a.test}").provisioningKeys
                != manifest(downloads: "{hosts: b.test}").provisioningKeys)
    }

    @Test(arguments: [
        ("unlisted 403 9 443 get.k3s.io", "hosts: [get.k3s.io]"),
        ("unlisted 403 9 8443 charts.test", #"mirrors: ["charts.test:8443"]"#),
        ("unlisted 403 9 80 10.1.1.1", #"mirrors: ["10.1.1.1:80"]"#),
        ("unlisted 403 9 80 host.internal", #"mirrors: ["host.internal:80"]"#),
        ("unlisted 0 0 53 charts.test", "hosts: [charts.test]"),
        ("private-address 403 9 443 nas.lan", #"mirrors: ["nas.lan:443"]"#),
    ])
    func aRefusalPrintsALineThatTheManifestTakes(_ logged: String, _ line: String) throws {
        let refusals = AccessLog(logged + "\n").refusals
        let error = Downloads.explaining(DrillError("site.yml failed", lastSeen: "403"), by: refusals)
        #expect("\(error)".hasSuffix("add under `downloads`: \(line)"))
        _ = try Downloads(of: manifest(downloads: "{\(line)}"))
    }

    @Test func theLogIsSummedUp() {
        let log = AccessLog(
            "- 200 10 80 a.test\n- 404 5 80 a.test\n- 400 7 - -\n- 302 20 80 a.test\nunlisted 403 9 80 b.test\n- 200 1 80 a."
        )
        #expect(
            log.record.entries.map { "\($0.host) \($0.outcome) \($0.requests) \($0.bytes)" } == [
                "a.test fetched 2 30", "a.test failed 1 5", "b.test refused 1 0",
            ])
    }

    @Test func aHostWithoutSquidIsToldHowToGetIt() throws {
        let error = try #require(throws: DrillError.self) {
            try HostProgram(path: "/nowhere/squid", neededBy: "`downloads`", package: "squid")
                .checkInstalled()
        }
        #expect(error.next?.hasSuffix("apt-get install --no-install-recommends squid") == true)
    }

    @Test func aProgramBehindAnAlternativeIsStartedByItsOwnFile() throws {
        let fixture = try ProfileFixture()
        let folder = fixture.folder.resolvingSymlinksInPath().path
        try fixture.write("", to: "squid-gnutls")
        try FileManager.default.createSymbolicLink(
            atPath: "\(folder)/squid", withDestinationPath: "squid-gnutls")
        #expect(
            HostProgram(path: "\(folder)/squid", neededBy: "", package: "").file == "\(folder)/squid-gnutls")
    }
}
