import Machines
import StrictYAML
import Testing

@testable import DrillLab
@testable import FaultsAndProbes
@testable import Provisioning

/// How the components for disks, the network and memory are read; `Tests/Labs/test_faults.py` runs them.
struct EverydayFaultsTests {
    private func load(_ inject: String) throws -> ManifestCase {
        let fixture = try ProfileFixture()
        let head = try #require(ProfileFixture.manifest.split(separator: "inject:").first)
        let text = "\(head)inject: \(inject)\n"
        return try fixture.load(replacing: ProfileFixture.manifest, with: text).cases[0]
    }

    @Test(arguments: [
        ("{use: disk.fill, on: db, path: /srv}", ["df of /srv of db"]),
        ("{use: network.partition, from: web, to: all}", ["pings from web to db"]),
        ("{use: network.loss, target: all, percent: 5, ends: 30s}", ["pings from web", "pings from db"]),
        (
            "{use: memory.limit, on: db, unit: redis, max: 8MiB}",
            ["the kernel's count of OOM kills", "the limit of redis"]
        ),
    ])
    func aComponentBringsItsOwnConfirm(inject: String, probes: [String]) throws {
        #expect(try load(inject).confirm.map(\.probe.summary) == probes)
    }

    @Test(arguments: [
        ("{use: machine.hang, target: db}", "nothing would detect this fault; give the case a `confirm`"),
        (
            "{use: disk.fill, on: db, path: srv}",
            "expected the absolute path of a folder, such as /srv, found `srv`"
        ),
        (
            "{use: disk.fill, on: db, path: /srv, file: ../x}",
            "expected a path below `path`, such as logs/app.log, found `../x`"
        ),
        (
            "{use: disk.read-only, on: db, path: /}",
            "running programs would not notice this for /; name another folder"
        ),
        ("{use: network.partition, from: db, to: db}", "name a machine that is not in `from`"),
        ("{use: dns.down, target: db, ends: never}", "expected `manual`, or a duration such as 30s"),
        ("{use: memory.limit, on: db, unit: a, pod: b/c, max: 8MiB}", "this goes with `container`"),
    ])
    func aMistakeIsTold(inject: String, message: String) throws {
        let error = #expect(throws: YAMLError.self) { try load(inject) }
        #expect(
            error?.line == 16 && error?.message.hasSuffix(message) == true, "\(String(describing: error))")
    }

    @Test func whatContainersCannotRepresentIsKnownBeforehand() throws {
        #expect(try load("{use: disk.fill, on: db, path: /}").declared.needs == [.ownKernel])
        let limit = "{use: memory.limit, on: db, container: redis, max: 8MiB}"
        #expect(try load(limit).declared.needsLimits && load(limit).declared.needs.isEmpty)
        #expect(try load("{use: dns.down, target: db}\n        needs: resource-limits").declared.needsLimits)
    }

    @Test func aCaseSaysThatItReadsRealBackups() throws {
        let backups =
            "{use: dns.down, target: db}\n        realBackups: {a.dump: {newest: 'a-*', maxAge: 26h}}"
        #expect(try load(backups).declared.readsRealBackups)
        #expect(try !load("{use: dns.down, target: db}").declared.readsRealBackups)
        for outside in ["../a-*", "/etc/*", "x/../../a"] {
            #expect(throws: YAMLError.self) { try load(backups.replacing("a-*", with: outside)) }
        }
    }
}
