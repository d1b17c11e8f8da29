import Basics
import DrillManifest
import JobWatching
import Runbooks
import StrictYAML

/// A Markdown file as a runbook: the procedure for its first drill, and the others.
struct RunbookChoice {
    let path: String
    /// The procedures that need a row in the map; the first is the one to drill.
    let procedures: [Runbook.Procedure]
    /// Whether the title of the first procedure says that it is about recovery.
    let isTitledSo: Bool
    /// By procedure title: the heading to follow first, if the page has one like "Before every restore".
    private(set) var prefaces: [String: String] = [:]
    /// The entries of `runbook.steps` for restore sections whose commands are in the text instead of a code block.
    let stepRules: [String]
    /// Whether its text may be quoted in the profile's files; not if git encrypts the page.
    let isQuotable: Bool
    /// The title of an opening section that runs the plays; the restores may need it first, but the page does not say so.
    private var opening: String?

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

    static func isQuotable(_ path: String, in repository: String) -> Bool {
        (try? WorkingTree.filtered(among: [path], in: repository)) == []
    }

    /// Reads a file of a repository; nil if no section has a command.
    init?(_ path: String, in repository: String) throws(RunbookError) {
        let file = "\(repository)/\(path)"
        let plain = try Self.read(file, stepRules: [])
        let rules =
            plain.sections.filter { $0.steps.isEmpty && Self.isAboutRecovery($0.title) }.flatMap(
                plain.rulesForCommandsInText
            ).distinct
        isQuotable = Self.isQuotable(path, in: repository)
        stepRules = isQuotable ? rules : []
        let runbook = try stepRules.isEmpty ? plain : Self.read(file, stepRules: stepRules)
        let preface = runbook.procedures.dropLast().first {
            $0.hasSteps && $0.title.contains(/(?i)^[\d. ]*(before (any|every|each|all)|avant (tout|chaque))/)
        }
        let all = runbook.procedures.filter { $0.title != preface?.title }
        let withSteps = all.filter(\.hasSteps) + all.filter { !$0.hasSteps && $0.hasCommands }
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
        self.path = path
        isTitledSo = recovering != nil
        var seen: Set<String> = []
        procedures = ([first] + withSteps + all).filter { seen.insert($0.title).inserted }
        for one in withSteps where Self.isAboutRecovery(one.title) || one.title == first.title {
            prefaces[one.title] = preface?.title
        }
        if preface == nil, Self.isAboutRecovery(path), let earliest = withSteps.first?.sections[0],
            earliest.line < first.sections[0].line, earliest.runsPlays,
            !ScheduledJob.isNamedLikeABackup(earliest.title)
        {
            opening = earliest.title
        }
    }

    private static func read(_ file: String, stepRules: [String]) throws(RunbookError) -> Runbook {
        let yaml = (["steps:"] + stepRules).joined(separator: "\n")
        var settings = (try? RunbookSettings(YAMLNode(parsing: yaml, file: file))) ?? RunbookSettings()
        settings.reading = .wide
        return try Runbook(contentsOf: file, settings: settings)
    }

    /// The lines that `init` prints about this choice.
    var explanation: [String] {
        let first = procedures[0]
        let headings = [prefaces[first.title]].compactMap(\.self) + first.sections.map(\.title)
        var lines = ["section: \(headings.joined(separator: " + "))"]
        if let opening {
            let setting = "\(YAMLText.quoted(first.title)): \(YAMLText.list([opening] + headings))"
            lines.append(
                "  if it needs \"\(opening)\" first, add this under `runbook`: sections: {\(setting)}")
        }
        let others = procedures.dropFirst().filter(\.hasCommands).map(\.title)
        return lines
            + (others.isEmpty ? [] : ["  waived in RECOVERY_MAP.md: \(others.joined(separator: ", "))"])
    }
}
