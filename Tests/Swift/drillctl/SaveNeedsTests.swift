import DrillLab
import DrillManifest
import Foundation
import Runbooks
import Testing

@testable import Watch

/// What a save needs, in a copy of profile `cluster`.
@Suite struct SaveNeedsTests {
    private let program: Program
    private let first: Profile
    private var folder: String { "\(program.ownCheckout)/Fixtures/cluster" }

    init() throws {
        program = try Program()
        try program.write(["Fixtures/README.md": ""])
        try FileManager.default.copyItem(
            atPath: "\(Program.checkout)/Fixtures/cluster", toPath: "\(program.ownCheckout)/Fixtures/cluster")
        first = try Self.profile(in: program)
    }

    private static func profile(in program: Program) throws -> Profile {
        let checkout = try Checkout(from: program.ownCheckout, environment: [:])
        return try checkout.profile(named: "cluster", as: Settings(variables: [:]))
    }

    private func edit(_ file: String, _ old: String, _ new: String) throws -> Profile {
        let text = try String(contentsOfFile: "\(folder)/\(file)", encoding: .utf8)
        try #require(text.contains(old))
        try program.write(["Fixtures/cluster/\(file)": text.replacing(old, with: new, maxReplacements: 1)])
        return try Self.profile(in: program)
    }

    @Test func theRunbookIsDrilledAndAllElseGoesToTheLab() {
        let needs = SaveNeeds(
            of: ["CLUSTER_RECOVERY.md", "human.yml", "iac/vault.tf"], in: first, builtFrom: first)
        #expect(needs.forLab == ["iac/vault.tf"] && !needs.needsNewLab)
        #expect(needs.forRunbook == ["CLUSTER_RECOVERY.md", "human.yml"])
    }

    @Test func onlySomeKeysOfTheManifestNeedANewLab() throws {
        let settles = try edit("profile.yml", "\nsettle: ", "\nsettle: 1")
        let needs = SaveNeeds(of: ["profile.yml"], in: settles, builtFrom: first)
        #expect(needs.forLab == ["profile.yml"] && needs.forRunbook == ["profile.yml"] && !needs.needsNewLab)
        let grown = try edit("profile.yml", "[busybox,", "[busybox, less,")
        #expect(SaveNeeds(of: ["profile.yml"], in: grown, builtFrom: first).needsNewLab)
        #expect(!SaveNeeds(of: ["iac/vault.tf"], in: grown, builtFrom: first).needsNewLab)
    }

    @Test func theOperatorsOwnFilesAndTheLockAreNotWatched() throws {
        try program.write(["Fixtures/cluster/mine/notes.txt": "x"])
        let files = try first.watchedFiles()
        #expect(files.contains("repositories/erp/chart/values.yaml") && files.contains("profile.yml"))
        #expect(!files.contains("mine/notes.txt") && !files.contains("tools.lock"))
    }

    /// The cases that are drilled after something was added at the beginning of a section.
    private func cases(after heading: String, adding text: String, without left: String? = nil) throws
        -> [String]
    {
        let before = try first.runbook()
        let now = try edit("CLUSTER_RECOVERY.md", "# \(heading)\n", "# \(heading)\n\n\(text)\n")
        let rows = try RecoveryMap(contentsOf: "\(Program.checkout)/RECOVERY_MAP.md").rows(profile: "cluster")
        return RunbookEdit(before: before, now: try now.runbook(), rows: rows)
            .cases(among: now.drills.flatMap(\.cases).filter { $0.name != left }).map {
                "\($0.drill) / \($0.name)"
            }
    }

    @Test func aSectionThatManyDrillsGoOnWithIsDrilledOnce() throws {
        #expect(
            try cases(after: "Vault is sealed", adding: "Keep calm.") == ["VaultSeal / sealed by an operator"]
        )
    }

    @Test func aCaseThatCannotRunHereIsPassedOver() throws {
        #expect(
            try cases(after: "Vault is sealed", adding: "Keep calm.", without: "sealed by an operator")
                == ["VaultSeal / its pod deleted"])
    }

    @Test func anEditedCommandIsDrilledByACaseThatRunsIt() throws {
        #expect(
            try cases(after: "A document is damaged", adding: "- [AGENT] Look.\n\n  ```bash\n  uptime\n  ```")
                == ["VolumeLoss / a document damaged on disk"])
    }

    @Test func textOutsideOfAllSectionsIsNotDrilled() throws {
        let title = try #require(first.runbook().sections.first).title
        #expect(try cases(after: title, adding: "Keep calm.").isEmpty)
    }
}
