import StrictYAML
import Testing

@testable import Runbooks

/// A runbook with one section that VaultSeal plays, read with some settings and checked against a small profile.
struct Wild {
    static let wide = "reading: wide"
    static let map =
        MapTests.header
        + "| lab | Vault is sealed | VaultSeal | soft; hard | vault | 10 min | 0 writes | | | | |\n"

    let text: String
    let runbook: Runbook
    var profile = CheckedProfile()

    /// Puts the text under the section's heading, unless it is to be the whole file.
    init(_ body: String, _ settings: String = "", isWhole: Bool = false, lab: LabFacts = LabFacts()) throws {
        text = (isWhole ? "" : "## Vault is sealed\n\n") + body + "\n"
        var decoded = try RunbookSettings(YAMLNode(parsing: settings, file: "profile.yml"))
        decoded.lab = lab
        runbook = try Runbook(text: text, name: "R.md", settings: decoded)
        profile.hosts = ["pi1", "pi2", "pi3", "*.lab.test"]
    }

    /// The same for one ```sh block.
    init(sh script: String, _ settings: String = "") throws {
        try self.init("```sh\n\(script)\n```", settings)
    }

    func section(case name: String? = "soft") throws -> Section {
        try runbook.section(titled: "Vault is sealed", drill: "VaultSeal", case: name)
    }

    /// Each line that is typed, after the machine and user that it is typed as.
    func typed(case name: String = "soft") throws -> [String] {
        try section(case: name).steps.flatMap { step in
            let place = step.host.map { "\(step.logins.last?.user.map { $0 + "@" } ?? "")\($0): " } ?? ""
            return (step.block?.script.lines ?? []).filter { !$0.isEmpty && !$0.hasPrefix("#") }.map {
                place + $0
            }
        }
    }

    func checked() throws -> [SectionFinding] {
        RunbookCheck.findings(
            runbook: runbook, map: try RecoveryMap(text: Self.map, name: "M.md").rows, profile: profile)
    }

    /// The text of each line that has a finding of a kind.
    func named(_ kind: RunbookFinding.Kind) throws -> [String] {
        try checked().flatMap(\.findings).filter { $0.kind == kind }.map { text.lines[$0.line - 1].trimmed }
    }

    func messages(_ kind: RunbookFinding.Kind) throws -> [String] {
        try checked().flatMap(\.findings).filter { $0.kind == kind }.map(\.message)
    }

    func isDrillable() throws -> Bool { try #require(try checked().first).isDrillable }
}
