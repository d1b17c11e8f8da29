import Basics
import Runbooks

/// A Markdown file as a runbook: the procedure for its first drill, and the others.
struct RunbookChoice {
    let path: String
    /// What needs a row in the map; the first is the one to drill.
    let procedures: [Runbook.Procedure]
    /// Whether the first one's title says that it is about recovery.
    let isTitledSo: Bool

    private static let recovery = [
        "recover", "restor", "disaster", "runbook", " down ", "restaur", "récupér", "panne",
    ]
    private static let setup = ["install", "setup", "set up", "requi", "getting started", "usage"]

    /// Whether a text, or the name of a file, says that it is about recovery.
    static func isAboutRecovery(_ text: some StringProtocol) -> Bool {
        "\(text.lowercased()) ".has(anyOf: recovery)
    }

    /// Whether a page is worth parsing: its name or one of its headings is about recovery.
    static func mayBeOne(_ path: String, text: String) -> Bool {
        let lines = text.split(separator: "\n")
        return isAboutRecovery(path)
            || zip(lines, lines.dropFirst()).contains { line, next in
                (line.hasPrefix("#") || next.hasPrefix("===") || next.hasPrefix("---"))
                    && isAboutRecovery(line)
            }
    }

    /// Reads a file of a repository; nil if no section has a command.
    init?(_ path: String, in repository: String) throws(RunbookError) {
        var settings = RunbookSettings()
        settings.reading = .wide
        let runbook = try Runbook(contentsOf: "\(repository)/\(path)", settings: settings)
        let all = runbook.procedures
        let withSteps = all.filter(\.hasSteps)
        // In a README, the recovery may be one part of a longer chapter.
        let nested = runbook.sections.dropFirst().first {
            !$0.steps.isEmpty && Self.isAboutRecovery($0.title)
                && runbook.sections(titled: $0.title).count == 1
        }
        let recovering =
            withSteps.first { $0.sections.contains { Self.isAboutRecovery($0.title) } }
            ?? (Self.isAboutRecovery(path) ? nil : nested.map(runbook.procedure(with:)))
        let afterSetup = withSteps.first { !"\($0.title.lowercased()) ".has(anyOf: Self.setup) }
        guard let first = recovering ?? afterSetup ?? withSteps.first else { return nil }
        (self.path, isTitledSo) = (path, recovering != nil)
        var seen: Set<String> = []
        procedures = ([first] + withSteps + all).filter { seen.insert($0.title).inserted }
    }

    /// What `init` says of it.
    var explanation: [String] {
        let others = procedures.dropFirst().filter(\.hasSteps).map(\.title)
        return ["section: \(procedures[0].sections.map(\.title).joined(separator: " + "))"]
            + (others.isEmpty ? [] : ["  waived in RECOVERY_MAP.md: \(others.inWords)"])
    }
}
