import DrillEngine
import DrillManifest
import Foundation
import Machines
import StrictYAML
import Testing

@testable import DrillLab
@testable import FaultsAndProbes
@testable import Provisioning

/// A small profile in a temporary folder.
final class ProfileFixture {
    static let manifest = """
        schema: 4
        production: {networks: [203.0.113.0/24]}
        machines:
          web: {aliases: [web.home]}
          db: {memory: 2GiB}
        provision:
          - ansible: {playbook: plays/site.yml, inventory: hosts.ini}
        probes:
          site: {use: http, url: "http://web/"}
        stores:
          orders: {use: postgres, address: "db:5432", database: shop, user: ledger, passwordFile: /safe/ledger}
        drills:
          NodeKill:
            cases:
              - name: db
                inject: {use: machine.power-cut, target: db}
                confirm: {use: machine.unreachable, target: db}
              - name: all, clocks behind
                inject: [{script: faults/prepare.sh, on: web}, {use: machine.power-cut, target: all, clockBehind: 30d}]
                confirm: {run: "! ssh web true", within: 10s}
                needs: [console]

        """

    let folder = FileManager.default.temporaryDirectory.appending(path: "profile-\(UUID().uuidString)")

    init() throws {
        for file in ["CLUSTER_RECOVERY.md", "plays/site.yml", "hosts.ini", "faults/prepare.sh", "parity.yml"]
        {
            try write("# \(file)\n", to: file)
        }
    }

    deinit { try? FileManager.default.removeItem(at: folder) }

    func write(_ text: String, to file: String) throws {
        let url = folder.appending(path: file)
        try FileManager.default.createDirectory(
            at: url.deletingLastPathComponent(), withIntermediateDirectories: true)
        try text.write(to: url, atomically: true, encoding: .utf8)
    }

    /// The profile, with one text of its manifest replaced.
    func load(replacing old: String = "schema", with new: String = "schema") throws -> Profile {
        try #require(Self.manifest.contains(old))
        try write(Self.manifest.replacing(old, with: new, maxReplacements: 1), to: "profile.yml")
        return try Profile(
            name: "shop", manifest: ProfileManifest(folder: folder.path, name: "profile.yml"),
            collections: "/guard")
    }
}

struct ManifestTests {
    @Test func describesMachinesAndCases() throws {
        let profile = try ProfileFixture().load()
        #expect(profile.plan.hosts == ["web": "10.77.0.1", "web.home": "10.77.0.1", "db": "10.77.0.2"])
        #expect(profile.plan.machines.map(\.memoryMB) == [1024, 2048])
        let cases = try profile.drill(named: "nodekill").cases
        #expect(cases.map(\.name) == ["db", "all, clocks behind"])
        #expect(cases.map(\.needs) == [[], [.ownClock, .console]])
    }

    @Test(arguments: [
        ("machines:", "machins:", "3: unknown key `machins`; did you mean `machines`?"),
        (
            "schema: 4", "schema: 5\nnew: key",
            "1: schema: this version reads schemas 1 to 4 only; install a newer one"
        ),
        ("2GiB", "lots", "5: machines.db.memory: expected a size such as 512MiB or 2GiB, found `lots`"),
        ("[web.home]", "[db]", "4: machines.web.aliases: `db` is taken already"),
        (
            "site.yml", "sites.yml",
            "7: provision.ansible.playbook: `plays/sites.yml` does not exist; did you mean `site.yml`?"
        ),
        (
            "hosts.ini", "../hosts.ini",
            "7: provision.ansible.inventory: `../hosts.ini` is not inside the profile's folder; name it relative to that"
        ),
        (
            "hosts.ini", "mine/hosts",
            "7: provision.ansible.inventory: `mine/hosts` is in `mine`, which git ignores and which is empty in drills"
        ),
        ("use: http", "use: htp", "9: probes.site.use: unknown probe `htp`; did you mean `http`?"),
        ("url:", "uri:", "9: unknown key `uri` in probes.site; did you mean `url`?"),
        ("db:5432", "db", "11: stores.orders.address: expected HOST:PORT, found `db`"),
        (
            "target: db", "target: dc",
            "16: drills.NodeKill.cases.inject.target: unknown machine `dc`; did you mean `db`?"
        ),
        (
            "on: web", "on: wep",
            "19: drills.NodeKill.cases.inject.on: unknown machine `wep`; did you mean `web`?"
        ),
        (
            "needs: [console]", "needs: [consol]",
            "21: drills.NodeKill.cases.needs: unknown capability `consol`; did you mean `console`?"
        ),
        (
            "needs: [console]", "keepsWorking: [order]",
            "21: drills.NodeKill.cases.keepsWorking: unknown store `order`; did you mean `orders`?"
        ),
        (
            "needs: [console]", "mayDiffer: [db: table a]",
            "21: drills.NodeKill.cases.mayDiffer: expected a place and a name in quotes, such as \"db: table sessions\""
        ),
        ("all, clocks behind", "db", "18: drills.NodeKill.cases: there is a case `db` already"),
        (
            "{use: machine.unreachable, target: db}", "[]",
            "17: drills.NodeKill.cases.confirm: name at least one"
        ),
    ])
    func aMistakeIsToldByFileAndLine(old: String, new: String, message: String) throws {
        let fixture = try ProfileFixture()
        let error = #expect(throws: YAMLError.self) { try fixture.load(replacing: old, with: new) }
        #expect(error?.description == "profile.yml:" + message)
    }

    @Test func aFileBehindALinkIsRefused() throws {
        let fixture = try ProfileFixture()
        try FileManager.default.createSymbolicLink(
            atPath: fixture.folder.path + "/outside", withDestinationPath: "/etc")
        let error = #expect(throws: YAMLError.self) {
            try fixture.load(replacing: "hosts.ini", with: "outside/hosts")
        }
        #expect(error?.message.contains("goes through a symbolic link") == true)
    }

    @Test func anInventoryThatNamesProductionIsRefused() throws {
        let fixture = try ProfileFixture()
        try fixture.write("web\ndb ansible_host=203.0.113.7\n", to: "hosts.ini")
        let error = #expect(throws: (any Error).self) { try fixture.load() }
        #expect("\(try #require(error))".contains("hosts.ini:2: "))
    }

    @Test func onlyWhatPlaysCouldReadCostsANewProvisioning() throws {
        let fixture = try ProfileFixture()
        let lab = ManifestProvisioning(try fixture.load())
        #expect(lab.provisioningInputs.keys.sorted() == ["guard", "profile/hosts.ini", "profile/plays"])
        func settings(_ old: String, _ new: String) throws -> String {
            ManifestProvisioning(try fixture.load(replacing: old, with: new)).provisioningSettings
        }
        #expect(try settings("within: 10s", "within: 20s") == lab.provisioningSettings)
        #expect(try settings("{memory: 2GiB}", "\n    memory: 2GiB # plenty") == lab.provisioningSettings)
        #expect(try settings("web.home", "www.home") != lab.provisioningSettings)
    }

    @Test func casesAreChosenByNameOrByAPartOfIt() throws {
        let profile = try ProfileFixture().load()
        func names(_ texts: String...) throws -> [String] {
            try CaseSelection.cases(of: profile, drills: [], matching: texts).map(\.name)
        }
        #expect(try names() == ["db", "all, clocks behind"])
        #expect(try names("CLOCKS") == ["all, clocks behind"])
        #expect(try names("db") == ["db"])
        #expect(throws: DrillError.self) { try names("db", "web") }
    }
}
