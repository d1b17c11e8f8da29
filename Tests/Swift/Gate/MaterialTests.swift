import Evidence
import Foundation
import Testing

@testable import Gate

/// Every folder of `Sources/` either outdates verdicts when it changes, or is listed as a bystander.
@Suite struct MaterialTests {
    /// The rooms whose code can affect a verdict.
    private static let counting = [
        "Boundary", "CCMark", "CCurl", "CPQ", "DrillKit", "DrillTesting", "EmbedPython", "Evidence", "Ledger",
        "Machines", "Operator", "ProjectSetup", "Runbooks", "keyless", "ledger-client", "StrictYAML",
        "DrillManifest",
        "QEMUProvider", "ContainerProvider", "DrillEngine", "DrillComponents", "DrillRunner", "Surveys",
        "Basics", "HostDoctor", "Python", "CCrypto", "Judges", "LabTools", "prefetch", "prebuild",
        "LabInfrastructure", "LabComponents", "ManifestRuntime", "Questions", "JobWatching",
    ]
    private static let lab = ProfileMaterials(profile: "lab", hasManifest: false)
    private static let sources = CorpusEntry.folder.deletingLastPathComponent().deletingLastPathComponent()
        .appending(path: "Sources")

    @Test("A new folder of Sources counts, or is named as a bystander")
    func everyRoom() throws {
        let rooms = try FileManager.default.contentsOfDirectory(atPath: Self.sources.path)
            .filter { !$0.hasPrefix(".") }
        #expect(Set(rooms).subtracting(Self.counting) == Set(ProfileMaterials.bystanders))
        for room in rooms {
            let counts = Material.harness.includes("Sources/\(room)/A.swift", profile: Self.lab)
            #expect(counts == Self.counting.contains(room), "\(room)")
        }
    }

    @Test("No room that counts imports a bystander")
    func imports() throws {
        let statement = #/(?m)^(?:public |@testable )*import (\w+)/#
        let rooms = try FileManager.default.contentsOfDirectory(atPath: Self.sources.path)
        for room in rooms where Self.counting.contains(room) {
            let folder = Self.sources.appending(path: room)
            let files = try FileManager.default.subpathsOfDirectory(atPath: folder.path)
            for file in files where file.hasSuffix(".swift") {
                let text = try String(contentsOf: folder.appending(path: file), encoding: .utf8)
                let imported = text.matches(of: statement).map { String($0.1) }
                #expect(Set(imported).isDisjoint(with: ProfileMaterials.bystanders), "\(room)/\(file)")
            }
        }
    }

    @Test("A path that only begins alike is no part of it")
    func paths() {
        #expect(Material.plays.includes("Fixtures/lab/plays/vault.yml", profile: Self.lab))
        #expect(!Material.plays.includes("Fixtures/lab/plays-old/vault.yml", profile: Self.lab))
        #expect(!Material.plays.includes("Fixtures/cluster/plays/vault.yml", profile: Self.lab))
        #expect(
            Material.drill.includes("Sources/DrillKit/Experiments/VaultSealCases.swift", profile: Self.lab))
        #expect(
            !Material.harness.includes("Sources/DrillKit/Experiments/VaultSealCases.swift", profile: Self.lab)
        )
    }
}
