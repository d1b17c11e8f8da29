import Runbooks

/// What the simulated human does: one entry for each [HUMAN] item, and nothing else.
///
/// The human may type named secrets at named prompts and run a declared manual action. Commands come from the runbook.
package struct HumanTable: Sendable, Equatable {
    /// A prompt that the simulated human answers.
    package struct Prompt: Sendable, Equatable {
        /// The prompt as the program prints it, without white space around it.
        package var text: String
        /// The names of the secrets to type, one each time the prompt appears; after the last, the list starts again.
        package var secretNames: [String]
        /// The line of the table.
        package var line: Int
    }

    /// One [HUMAN] item.
    package struct Entry: Sendable, Equatable {
        /// The item's first paragraph with its [HUMAN] mark, exactly as in `Runbooks.Step.item`.
        ///
        /// That is the text that a reader sees, without Markdown's own marks.
        package var item: String
        /// How many minutes a person takes for it; they count towards recovery.
        package var minutes: Double
        /// The manual action at the machines, done before anything is typed; nil if there is none.
        package var action: ManualAction?
        /// The prompts to answer; none for an item that is done without the shell.
        package var prompts: [Prompt]
        /// The line of the table.
        package var line: Int
    }

    /// The table's name in messages.
    package var name: String
    /// The entries in the order of the file.
    package var entries: [Entry]

    /// An empty table: the human can play no item.
    package static let empty = HumanTable(name: "no table", entries: [])

    /// The entry for an item, whose text must match exactly except for white space.
    package func entry(for item: String) -> Entry? {
        let item = item.whitespaceNormalised
        return entries.first { $0.item == item }
    }
}
