import Evidence
import Foundation
import Testing

@testable import Gate

/// Every folder of `Sources/` either outdates verdicts when it changes, or is listed as a bystander.
@Suite struct MaterialTests {
    /// The folders whose code can affect a verdict: whole layers, and single modules of the others.
    private static let counting = [
        "Support", "Python", "Formats", "Sandbox", "Lab", "Engine", "Judging/DNSRules",
        "Judging/Findings", "Judging/Judges",
        "Judging/Questions", "Judging/Surveys", "Features/Apply", "Features/DrillRunner",
        "Features/ProjectSetup",
        "Programs/DrillKit", "Programs/DrillTesting", "Programs/prebuild", "Programs/prefetch",
    ]
    private static let cluster = ProfileMaterials(profile: "cluster")
    private static let sources = CorpusEntry.folder.deletingLastPathComponent().deletingLastPathComponent()
        .deletingLastPathComponent()
        .appending(path: "Sources")

    @Test func `a new folder of Sources counts, or is named as a bystander`() throws {
        let files = try FileManager.default.subpathsOfDirectory(atPath: Self.sources.path).filter {
            $0.hasSuffix(".swift")
        }
        for file in files {
            let counts = file.lies(in: Self.counting)
            #expect(counts != file.lies(in: ProfileMaterials.bystanders), "\(file)")
            #expect(Material.harness.includes("Sources/\(file)", profile: Self.cluster) == counts, "\(file)")
        }
    }

    @Test func `no module that counts imports a bystander`() throws {
        let bystanders = Set(ProfileMaterials.bystanders.compactMap { $0.split(separator: "/").last })
        let files = try FileManager.default.subpathsOfDirectory(atPath: Self.sources.path)
        for file in files where file.hasSuffix(".swift") && file.lies(in: Self.counting) {
            let text = try String(contentsOf: Self.sources.appending(path: file), encoding: .utf8)
            #expect(
                bystanders.isDisjoint(with: text.matches(of: #/(?m)^(?:\S+ )*import (\w+)$/#).map(\.1)),
                "\(file)")
        }
    }

    @Test("A path that only begins alike is no part of it")
    func paths() {
        #expect(Material.plays.includes("Fixtures/cluster/plays/vault.yml", profile: Self.cluster))
        #expect(!Material.plays.includes("Fixtures/cluster-old/plays/vault.yml", profile: Self.cluster))
        #expect(Material.drill.includes("Drills/VaultSeal.swift", profile: Self.cluster))
        #expect(!Material.drill.includes("Drills-old/VaultSeal.swift", profile: Self.cluster))
    }
}
