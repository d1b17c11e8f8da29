/// Finds each `[AGENT]` or `[HUMAN]` at the start of a line that marks no step.
///
/// The Markdown library reads `[HUMAN](pi1) go` as a link, drops `[HUMAN]: go`, and takes a mark in the middle of a
/// paragraph or directly below HTML for text. Without this check the step would be skipped silently.
struct LostMarks {
    private let source: SourceText
    /// The lines on which a mark is only an example: code, and what is commented out.
    private let quoted: Set<Int>

    init(source: SourceText, document: MarkdownDocument) {
        self.source = source
        quoted = document.nodes.reduce(into: []) { quoted, node in
            let count = SourceText.split(node.literal).count
            switch node.kind {
            case .codeBlock: quoted.formUnion(node.line..<node.line + count + (node.fence == nil ? 0 : 2))
            case .htmlBlock where node.isComment: quoted.formUnion(node.line..<node.line + count)
            default: break
            }
        }
    }

    /// The lines with such a mark, except those that are known to mark a step.
    func lines(besides marked: Set<Int>) -> [Int] {
        source.lines.indices.map { $0 + 1 }.filter { line in
            !marked.contains(line) && !quoted.contains(line) && Self.beginsWithMark(source.line(line))
        }
    }

    /// Whether a line begins with a mark, in upper or lower case, after any marks of quotes, lists, tasks and emphasis.
    private static func beginsWithMark(_ line: Substring) -> Bool {
        guard line.utf8.contains(UInt8(ascii: "[")) else { return false }
        let text = line.prefixMatch(of: /[\s>]*(?:(?:[-+*]|\d+[.)])\s+)*(?:\[[ xX]\]\s+)?[*_]*/).map {
            line[$0.range.upperBound...]
        }
        return Role.allCases.contains { role in
            text?.prefix(role.rawValue.count + 2).uppercased() == "[\(role.rawValue)]"
        }
    }
}
