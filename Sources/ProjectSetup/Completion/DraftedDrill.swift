import Runbooks

/// A drill with one case, as `init` writes it.
struct DraftedDrill: Sendable {
    var name: String
    var section = Runbook.noSection
    var caseName: String
    /// The lines of its case, after the name.
    var keys: [String]
    var classes = "ansible, recovery"
    var lossBudget = "0 writes"

    var lines: [String] {
        ["\(name):", "  cases:", "    - name: \(ProjectDraft.quoted(caseName))"] + keys.map { "      \($0)" }
    }
}

extension DraftedDrill {
    init(killing service: FoundService, following title: String) {
        self.init(
            name: ProjectDraft.drill(titled: title), section: title, caseName: "killed",
            keys: [
                "# The section starts \(service.label).", "inject: \(service.kill.yaml)",
                "confirm: \(service.probe.negated.yaml)",
            ])
    }
}
