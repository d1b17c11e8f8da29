import Basics
import Evidence
import Runbooks
import StrictYAML

/// The entries of `human.yml` for the `[HUMAN]` items that have no command.
///
/// An item with a command gets none, since only its author knows what is typed at its prompts.
struct ManualStepsDraft {
    static let fileName = "human.yml"
    private static let head = """
        # What the simulated operator does at each [HUMAN] item. Correct the minutes: they count as recovery time.
        # If he switches machines on or replaces one, add `does: bring-back` or `does: replace`.

        """

    let items: [String]

    /// - Parameter known: The items that have an entry.
    init(for sections: [Section], besides known: Set<String> = []) {
        items = sections.flatMap(\.steps).filter { $0.role == .human && $0.block == nil && $0.manual == nil }
            .map(\.item).distinct
            // An entry needs words after the mark, and YAML has no control characters.
            .filter { !known.contains($0) && $0.hasPrefix("[HUMAN] ") && $0 == $0.withoutControls }
    }

    /// The whole file, with the new entries after those that it has.
    func text(after old: String? = nil) -> String {
        let start = old.map { $0.isEmpty || $0.hasSuffix("\n") ? $0 : $0 + "\n" } ?? Self.head
        let indent = old?.firstMatch(of: /(?m)^( *)-\s/)?.1 ?? ""
        return start.replacing(/(?m)^\[\]$\n/, with: "")
            + items.map { "\(indent)- item: \(YAMLText.quoted($0))\n\(indent)  minutes: 2\n" }.joined()
    }

    func note(about file: String) -> String {
        "\(file) has a guess of 2 minutes for \(items.map { "\"\($0)\"" }.inWords)"
    }
}
