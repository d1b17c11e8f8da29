/// Finds code fences that do not do what their author intended.
///
/// The Markdown library accepts them without an error: it ends an unclosed block with the file or with the list item
/// around it, and reads a fence directly below HTML as text.
struct FenceCheck {
    private let source: SourceText
    /// The lines on which fenced blocks start; a bare fence on such a line opens a block, and closes none.
    private let openings: Set<Int>

    init(source: SourceText, document: MarkdownDocument) {
        self.source = source
        openings = Set(document.nodes.filter { $0.fence != nil }.map(\.line))
    }

    /// Why the block does not begin or end where its author meant it to; nil if it does.
    func problem(of block: MarkdownNode, fence: MarkdownNode.Fence, lines: [Substring]) -> String? {
        let mark = String(repeating: Character(Unicode.Scalar(fence.character)), count: 3)
        // If an author forgets to close a block, the opening fence of the next one becomes part of its text.
        for (offset, line) in lines.enumerated() where opensFence(line, like: fence) {
            return "the block opened by \(mark)\(fence.info) is not closed before another opens at line "
                + "\(block.line + 1 + offset); close it with \(mark), or use a longer fence"
        }
        let closing = block.line + lines.count + 1
        guard !openings.contains(closing), closesFence(source.line(closing), fence) else {
            return "the block opened by \(mark)\(fence.info) is never closed; "
                + "close it with \(mark), indented as the opening is"
        }
        guard let words = Self.words(after: fence.info) else { return nil }
        // A title such as `docker` or `on the server` has the same form, and gets only a note from `StepPlan`.
        let isCommand =
            words.has(" ") && Vocabulary.isCommand(words) || words.has(anyOf: [" -", " /", "|"])
            || lines.allSatisfy { $0.allSatisfy(\.isWhitespace) }
        return isCommand
            ? "\(words.quoted) is on the line of the fence, so it is not run; move it to the next line" : nil
    }

    /// What follows a fence's language and its attributes such as `title="x"`; nil unless that may be a command.
    static func words(after info: String) -> String? {
        guard
            let start = info.prefixMatch(
                of: /(?:\{[^}]*\}|[^\s{])+(?:\s+(?:\{[^}]*\}|\[[^\]]*\]|\$|[\w-]+=(?:"[^"]*"|'[^']*'|\S*)))*/)
        else { return nil }
        let words = info[start.range.upperBound...].trimmed
        return Vocabulary.isCommand(words) || Vocabulary.mayBeCommand(words) ? words : nil
    }

    /// The line of the first fence inside an HTML block, which runs on to the next blank line; nil if there is none.
    static func swallowed(by html: MarkdownNode) -> Int? {
        guard !html.isComment else { return nil }
        let lines = SourceText.split(html.literal).map(\.whitespaceNormalised)
        return lines.firstIndex { $0.hasPrefix("```") || $0.hasPrefix("~~~") }.map { html.line + $0 }
    }

    private func opensFence(_ line: Substring, like fence: MarkdownNode.Fence) -> Bool {
        let text = line.utf8.drop { $0 == UInt8(ascii: " ") || $0 == UInt8(ascii: "\t") }
        let run = text.prefix { $0 == fence.character }
        let info = line[run.endIndex...]
        return run.count >= fence.length && !info.allSatisfy(\.isWhitespace)
            && (fence.character != UInt8(ascii: "`") || !info.contains("`"))
    }

    /// Whether a line is a closing fence, after the marks of any quotes around it.
    private func closesFence(_ line: Substring, _ fence: MarkdownNode.Fence) -> Bool {
        let text = line.utf8.reversed().drop { $0 == UInt8(ascii: " ") || $0 == UInt8(ascii: "\t") }
        let run = text.prefix { $0 == fence.character }
        return run.count >= fence.length && text.dropFirst(run.count).allSatisfy { " \t>".utf8.contains($0) }
    }
}
