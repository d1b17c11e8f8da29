import Evidence
import JobWatching
import Provisioning
import Runbooks
import StrictYAML

/// A drill with one case, as `init` writes it.
struct DraftedDrill: Sendable {
    var name: String
    var section = Runbook.noSection
    var caseName: String
    /// The YAML lines of the case that follow its name.
    var keys: [String]
    var classes = "ansible, recovery"
    var lossBudget = "0 writes"
    /// The drill's YAML lines before `cases`, and the lines that the drill needs under `runbook.steps`.
    var settings: [String] = [], stepRules: [String] = []

    var lines: [String] {
        let head = settings + ["cases:", "  - name: \(YAMLText.quoted(caseName))"]
        return ["\(name):"] + head.map { "  \($0)" } + keys.map { "      \($0)" }
    }

    /// The YAML lines of a key, with the reason as a comment above it; none if there are no values.
    static func key(_ name: String, _ values: [String], because reason: String) -> [String] {
        guard let first = values.first else { return [] }
        return ["# \(reason.withoutControls)"]
            + (values.count == 1 ? ["\(name): \(first)"] : ["\(name):"] + values.map { "  - \($0)" })
    }

    /// The same drill with enough time for its steps, if the trial took more than a third of the usual limit.
    func allowing(_ taken: Duration, besides usual: Duration) -> DraftedDrill {
        guard taken * 3 > usual else { return self }
        var drill = self
        drill.settings = Self.key(
            "stepTimeout", ["\(2 + Int(3 * taken.seconds / 60))m"],
            because: "Its steps take about \(taken.inWords) on this host.")
        return drill
    }

    /// The entry of `runbook.steps` that makes a person act on the machines (such as `replace`) before a block runs.
    static func manualStep(_ action: String, minutes: Int = 5, before block: Block, in section: Section)
        -> String
    {
        let line = block.script.split(separator: "\n").first.map(String.init) ?? ""
        let written = block.written?.split(separator: "\n").first.map(String.init) ?? line
        return
            "- {block: \(YAMLText.quoted(written)), under: \(YAMLText.quoted(section.title)), nth: 1, manual: {minutes: \(minutes), does: \(action)}}"
    }

    /// The same drill, but these stores may lose the writes made since the backup.
    func losing(_ stores: [String]) -> DraftedDrill {
        guard !stores.isEmpty else { return self }
        var drill = self
        drill.keys += Self.key(
            "allowedLoss", [YAMLText.list(stores)],
            because:
                "Writes since the backup are lost. Put the time between your backups into RECOVERY_MAP.md.")
        drill.lossBudget = "24 h"
        return drill
    }
}

extension DraftedDrill {
    /// - Parameter settings: The files that the section restores; the drill breaks those of the service, or else the first.
    init(
        breaking settings: [(machine: String, path: String)], of service: FoundService?,
        following title: String
    ) {
        let own = settings.filter { $0.machine == service?.machine && $0.path.has(service?.stem ?? "") }
        let chosen = own.isEmpty ? [settings[0]] : own
        let machine = chosen[0].machine
        let files = chosen.map(\.path.asShellWord).joined(separator: " ")
        let stop = service.flatMap { $0.machine == machine ? "; \($0.stop.script)" : nil } ?? ""
        let junk = #""} a bad edit""#
        self.init(
            name: ProjectDraft.drill(titled: title), section: title, caseName: "settings broken",
            keys: Self.key(
                "inject", [LabCommand("echo \(junk) | tee \(files)\(stop)", on: machine).yaml],
                because: "The section puts \(chosen.map(\.path).inWords) back.")
                + ["confirm: \(LabCommand("grep -lF \(junk) \(files)", on: machine).yaml)"])
    }

    init(killing service: FoundService, following title: String) {
        self.init(
            name: ProjectDraft.drill(titled: title), section: title, caseName: "killed",
            keys: [
                "# The section starts \(service.label).", "inject: \(service.kill.yaml)",
                "confirm: \(service.probe.negated.yaml)",
            ])
    }
}
