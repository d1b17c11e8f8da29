import Runbooks

/// The simulated operator: a table of manual steps, and the secrets to type.
package struct SimulatedHuman: Sendable {
    /// The manual steps that the simulated operator knows.
    package let table: HumanTable
    private let secrets: [String: String]
    private let slip: @Sendable (_ secretName: String, _ value: String) -> String

    /// Combines a table with the secrets that it names.
    ///
    /// - Parameters:
    ///   - secrets: The secrets of the secret store, by the names that the table uses.
    ///   - slip: Returns the text to type in place of a secret, for tests of wrong secrets.
    /// - Throws: `OperatorError` if the table names a secret that is missing, or one that is not one plain line.
    package init(
        table: HumanTable, secrets: [String: String],
        slip: @escaping @Sendable (_ secretName: String, _ value: String) -> String = { $1 }
    ) throws(OperatorError) {
        for prompt in table.entries.flatMap(\.prompts) {
            for name in prompt.secretNames where secrets[name] == nil {
                let held = secrets.keys.sorted().joined(separator: ", ")
                throw OperatorError(
                    "\(table.name):\(prompt.line): the secret store has no `\(name)`; it has \(held)")
            }
            // A line end would type a second line, a control character might end the program.
            for name in prompt.secretNames where secrets[name]?.contains(where: \.isControl) == true {
                throw OperatorError(
                    "\(table.name):\(prompt.line): `\(name)` in the secret store is not one plain line")
            }
        }
        self.table = table
        self.secrets = secrets
        self.slip = slip
    }

    /// The text to type for a secret; nil if there is no secret of this name.
    func secret(named name: String) -> String? { secrets[name].map { slip(name, $0) } }

    var secretNames: [String] { secrets.keys.sorted() }

    /// The entry for a manual step, from the step's settings or else from the table; nil if neither has one.
    func entry(for step: Step) -> HumanTable.Entry? {
        guard let manual = step.manual else { return step.role == .human ? table.entry(for: step.item) : nil }
        return HumanTable.Entry(
            item: step.item, minutes: manual.minutes, action: manual.action.flatMap(ManualAction.init),
            prompts: manual.answers.map { .init(text: $0.prompt, secretNames: $0.secrets, line: step.line) },
            line: step.line)
    }

    /// The turn at the terminal for one block of an item; `last` is the turn for the previous block.
    func turn(for entry: HumanTable.Entry, after last: HumanTurn? = nil) -> HumanTurn {
        HumanTurn(prompts: entry.prompts, after: last) { name in slip(name, secrets[name] ?? "") }
    }
}

extension Character {
    var isControl: Bool {
        unicodeScalars.contains { $0.properties.generalCategory == .control }
    }
}
