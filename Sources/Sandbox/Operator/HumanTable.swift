import Runbooks

/// What the simulated human does: one entry for each [HUMAN] item, and nothing else.
///
/// He may type named secrets at named prompts and run a declared manual action. All commands come from the runbook.
public struct HumanTable: Sendable, Equatable {
    /// A prompt he answers.
    public struct Prompt: Sendable, Equatable {
        /// The prompt as the program prints it, without white space around it.
        public var text: String
        /// The names of the secrets that he types there, one each time it appears; after the last he begins again.
        public var secretNames: [String]
        /// The line of the table.
        public var line: Int
    }

    /// One [HUMAN] item.
    public struct Entry: Sendable, Equatable {
        /// The item's first paragraph with its [HUMAN] mark, exactly as in `Runbooks.Step.item`.
        ///
        /// That is the text that a reader sees, without Markdown's own marks.
        public var item: String
        /// How many minutes a person takes for it; they count towards recovery.
        public var minutes: Double
        /// What he does at the machines or with the off-site disk before he types anything; nil for nothing.
        public var action: ManualAction?
        /// The prompts he answers there; none for an item that is done without the shell.
        public var prompts: [Prompt]
        /// The line of the table.
        public var line: Int
    }

    /// The table's name in messages.
    public var name: String
    /// The entries in the order of the file.
    public var entries: [Entry]

    /// An empty table: the human can play no item.
    public static let empty = HumanTable(name: "no table", entries: [])

    /// The entry for an item, whose text must match exactly except for white space.
    public func entry(for item: String) -> Entry? {
        let item = item.whitespaceNormalised
        return entries.first { $0.item == item }
    }
}
