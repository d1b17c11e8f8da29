import Runbooks

/// A change to one line of a section's blocks, or to several lines that say the same.
///
/// ``ControlWords`` checks that the lines exist and that the edit changes them. An edit that finds no line would leave
/// the section as it is, and the control would run an ordinary drill.
struct Edit: Sendable {
    /// Words that only these lines contain.
    let words: String
    /// How many such lines there are.
    let places: Int
    /// Returns the changed line.
    let change: @Sendable (String) -> String

    init(of words: String, in places: Int = 1, _ change: @escaping @Sendable (String) -> String) {
        (self.words, self.places, self.change) = (words, places, change)
    }

    /// Replaces `old` with `new` in the line that contains `words`.
    static func replacing(_ old: String, with new: String, inLineOf words: String) -> Edit {
        Edit(of: words) { $0.replacing(old, with: new) }
    }
}

extension Section {
    /// A copy of the section with the edit applied.
    func editing(_ edit: Edit) -> Section {
        var section = self
        for step in steps {
            guard let block = step.block, block.script.contains(edit.words) else { continue }
            let lines = block.script.split(separator: "\n", omittingEmptySubsequences: false).map {
                $0.contains(edit.words) ? edit.change(String($0)) : String($0)
            }
            section = section.replacing(step: step, script: lines.joined(separator: "\n"))
        }
        return section
    }

    /// The numbers and texts of the lines in its blocks that contain some words.
    func lines(holding words: String) -> [(number: Int, text: String)] {
        steps.compactMap(\.block).flatMap { block in
            block.script.split(separator: "\n", omittingEmptySubsequences: false).enumerated()
                .filter { $1.contains(words) }.map { (block.firstLine + $0, String($1)) }
        }
    }
}
