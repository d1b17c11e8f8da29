import Runbooks

/// A Markdown file as a runbook: the section for its first drill, and the others.
struct RunbookChoice {
    let path: String
    /// The titles that need a row in the map; the first is the one to drill.
    let titles: [String]
    /// Whether its name says that it is about recovery, and whether the first title does.
    let isNamedSo: Bool
    let isTitledSo: Bool

    private static let recovery = [
        "recover", "restor", "disaster", "runbook", " down ", "restaur", "récupér", "panne",
    ]
    private static let setup = ["install", "setup", "set up", "requi", "getting started", "usage"]

    /// Reads a file of a repository; nil if no section has a command.
    init?(_ path: String, in repository: String) throws {
        var settings = RunbookSettings()
        settings.reading = .wide
        let runbook = try Runbook(contentsOf: "\(repository)/\(path)", settings: settings)
        func says(_ words: [String]) -> (Section) -> Bool {
            { "\($0.title.lowercased()) ".has(anyOf: words) }
        }
        let procedures = runbook.procedures
        let withSteps = procedures.filter { !$0.steps.isEmpty }
        isNamedSo = path.lowercased().has(anyOf: Self.recovery)
        // In a README, the recovery may be one part of a longer chapter.
        let nested = runbook.sections.dropFirst().filter {
            !$0.steps.isEmpty && runbook.sections(titled: $0.title).count == 1
        }
        let recovering = (withSteps + (isNamedSo ? [] : nested)).first(where: says(Self.recovery))
        guard let first = recovering ?? withSteps.first(where: { !says(Self.setup)($0) }) ?? withSteps.first
        else {
            return nil
        }
        (self.path, isTitledSo) = (path, recovering != nil)
        titles = ([first] + withSteps + procedures).map(\.title).distinct
    }
}
