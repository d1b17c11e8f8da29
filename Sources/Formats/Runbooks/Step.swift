/// Who does a step.
package enum Role: String, Sendable, CaseIterable {
    /// A shell runs the step's block.
    case agent = "AGENT"
    /// A person does it; if there is a block, the person types it.
    case human = "HUMAN"
}

/// One thing to do: a block, or a [HUMAN] item without one.
///
/// An item is a paragraph that begins with `[AGENT]` or `[HUMAN]`. In a list, it includes the rest of its list item, up
/// to a nested item with a mark. A shell block outside any such item belongs to the nearest paragraph above it under
/// the same heading, and to the agent unless that paragraph has a mark.
package struct Step: Sendable, Hashable {
    /// What is typed into the program that a step opens.
    struct Input: Sendable, Hashable {
        struct Beginning: Sendable, Hashable {
            let line: Int
            let text: String
        }

        let program: String
        /// The first line that each block types into the program.
        var beginnings: [Beginning] = []
    }

    /// Who does it.
    package let role: Role
    /// The first paragraph of the item with its mark, as a reader sees it, white space normalised.
    package let item: String
    /// The line of the item; a step without any paragraph above it has its heading's.
    package let line: Int
    /// The shell block; nil for a [HUMAN] item that has none.
    package internal(set) var block: Block?
    /// The exit statuses that the item's prose announces ("exits 2 while sealed"); 0 is always included.
    package internal(set) var expectedExits: Set<Int32>
    /// The shells that the person has entered when typing it, the outermost first.
    package var logins: [Login] = []
    /// How a person does the step, if the settings describe that instead of `human.yml`.
    package var manual: ManualStep?
    /// How long a command that never ends is watched; nil if such commands are not stopped.
    package var watch: Duration?
    /// Why an operator who starts over skips this step; nil if the step is repeated.
    package var once: OnceRule?
    var input: Input?

    /// The machine on which it is typed; nil for the operator's side.
    package var host: String? { logins.compactMap(\.host).last }

    /// The hosts that it logs in to, or that its commands name.
    package var hosts: [String] { blocks.flatMap { HostCheck.hosts(in: $0.script) } }

    /// The names of the programs that it starts on the operator's side.
    package var operatorPrograms: [String] {
        guard let block, logins.isEmpty else { return [] }
        return ShellScript(block.script).commands.map(Call.all).filter { !$0.contains(where: \.administers) }
            .joined().filter { $0.place == .here }.map(\.name)
    }

    /// Its block, and those of its logins.
    package var blocks: [Block] { logins.compactMap(\.block) + (block.map { [$0] } ?? []) }

    /// The line by which steps are ordered: that of the script's first line, or the item's.
    package var position: Int { block?.firstLine ?? line }

    /// The step with another script on the same lines.
    func replacing(script: String) -> Step {
        var step = self
        step.block = block?.replacing(script: script)
        return step
    }
}
