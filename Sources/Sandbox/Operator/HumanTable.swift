import Runbooks

/// What the simulated human does: one entry for each [HUMAN] item, and nothing else.
///
/// The human may type named secrets at named prompts and run a declared manual action. Commands come from the runbook.
@_documentation(visibility: internal) public struct HumanTable: Sendable, Equatable {
    /// A prompt that the simulated human answers.
    public struct Prompt: Sendable, Equatable {
        /// The prompt as the program prints it, without white space around it.
        public var text: String
        /// The names of the secrets to type, one each time the prompt appears; after the last, the list starts again.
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
        /// The manual action at the machines or the off-site disk, done before anything is typed; nil if there is none.
        public var action: ManualAction?
        /// The prompts to answer; none for an item that is done without the shell.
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
