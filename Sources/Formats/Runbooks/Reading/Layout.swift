import StrictYAML

/// Rewrites what site generators add to Markdown as plain Markdown, line for line.
///
/// MkDocs indents the content of admonitions and tabs, which CommonMark reads as one block of code; `<details>` and
/// Docusaurus' `<TabItem>` swallow a fence that follows without a blank line.
struct Layout {
    /// An admonition, a tab or an HTML element that has not been closed yet.
    private struct Container {
        var title: String
        let line: Int
        let indentation: Int
        /// Whether the container ends at a line that is not indented, as in MkDocs, and not at a closing tag.
        let endsByIndentation: Bool
        let isTab: Bool
        let followsTab: Bool
        /// How much further the content is indented than the container; nil until the first line of content.
        var depth: Int?
    }

    private static let deepest = 16

    private(set) var lines: [String] = []
    /// The titles of admonitions, tabs and `<details>`, with the lines that they cover.
    private(set) var labels: [Label] = []
    private var open: [Container] = []
    private var fence: Substring?
    private var lastWasTab = false

    /// The lines with YAML or TOML front matter made blank; it would be read as a rule and a heading.
    static func withoutFrontMatter(_ lines: [String]) -> [String] {
        guard let mark = lines.first?.replacing("\u{FEFF}", with: "").trimmed, mark == "---" || mark == "+++",
            let end = lines.dropFirst().firstIndex(where: { $0.trimmed == mark }),
            lines[1].prefixMatch(of: /[\w-]+ ?[:=]/) != nil,
            !lines[..<end].contains(where: { $0.hasPrefix("```") })
        else { return lines }
        return Array(repeating: "", count: end + 1) + lines[(end + 1)...]
    }

    init(_ written: [String]) {
        // Word processors and web pages leave invisible characters. `StepPlan` names those in commands.
        for line in written { lines.append(plain(line.asSeen)) }
        close(from: 0, at: lines.count)
    }

    private mutating func plain(_ written: String) -> String {
        guard !written.utf8.allSatisfy(\.isBlank) else { return written }
        let line = outdented(written[...])
        let text = line.drop { $0 == " " || $0 == "\t" }
        if let marks = fence {
            let bare = text.drop { $0 == ">" || $0 == " " }
            if bare.hasPrefix(marks), bare.allSatisfy({ $0 == marks.first || $0.isWhitespace }) {
                fence = nil
            }
            return String(line)
        }
        if let title = container(opened: text, indentation: Self.indentation(of: line)) {
            return line[..<text.startIndex] + title
        }
        lastWasTab = false
        let start = text.drop { "-*+>.) ".contains($0) || $0.isNumber }
        if start.hasPrefix("```") || start.hasPrefix("~~~") {
            let marks = start.prefix { $0 == start.first }
            if !start[marks.endIndex...].contains("`") { fence = marks }
        }
        return String(line)
    }

    /// Removes the open containers' indentation from a line, and closes the containers that the line is outside of.
    private mutating func outdented(_ written: Substring) -> Substring {
        var line = written
        for index in open.indices {
            let beyond = Self.indentation(of: line) - open[index].indentation
            if open[index].endsByIndentation, beyond < 4 {
                close(from: index, at: lines.count)
                break
            }
            if open[index].depth == nil, !line.trimmed.hasPrefix("<summary") {
                open[index].depth = max(0, beyond)
            }
            var columns = min(open[index].depth ?? 0, max(0, beyond))
            while columns > 0, let first = line.popFirst() { columns -= first == "\t" ? 4 : 1 }
        }
        return line
    }

    /// Opens or closes a container if the line does, and returns the words that a reader sees there.
    private mutating func container(opened text: Substring, indentation: Int) -> String? {
        guard text.utf8.first?.isOne(of: "!?=<:") == true, open.count < Self.deepest else { return nil }
        func begin(_ title: String, isMkDocs: Bool = false, isTab: Bool = false) -> String {
            open.append(
                Container(
                    title: title, line: lines.count + 1, indentation: indentation,
                    endsByIndentation: isMkDocs,
                    isTab: isTab, followsTab: isTab && lastWasTab, depth: isMkDocs ? 4 : nil))
            lastWasTab = false
            return title
        }
        if let match = text.wholeMatch(of: /(!!!|\?\?\?\+?|===[+!]*+) ++([\w -]*+)(?:"(.*)")?\s*+/) {
            return begin(
                match.3.map(String.init) ?? match.2.trimmed, isMkDocs: true, isTab: match.1.hasPrefix("="))
        }
        if let match = text.wholeMatch(of: /:::++ *+(\w++)[ \[]*+(.*+)/) {
            let rest = match.2.trimmed
            let title = rest.hasSuffix("]") ? rest.dropLast() : rest[...]
            return begin(String(title.isEmpty ? match.1 : title))
        }
        let tag = text.prefixMatch(of: /<(\/?)(details|summary|div|Tabs|TabItem)\b/)
        guard tag != nil || text.trimmed.allSatisfy({ $0 == ":" }) && text.hasPrefix(":::") else {
            return nil
        }
        let words = String(text.replacing(/<[^<>]*>/, with: "").drop { $0 == ":" }).trimmed
        if tag?.2 == "summary" {
            if let last = open.indices.last, open[last].title.isEmpty { open[last].title = words }
        } else if tag?.1.isEmpty != true {
            if let last = open.lastIndex(where: { !$0.endsByIndentation }) {
                close(from: last, at: lines.count + 1)
            }
        } else if let name = tag?.2, !text.contains("</\(name)>") {
            let label = text.firstMatch(of: /label="([^"]*)"/) ?? text.firstMatch(of: /value="([^"]*)"/)
            return begin(label.map { String($0.1) } ?? words, isTab: name == "TabItem")
        }
        return words
    }

    private mutating func close(from index: Int, at last: Int) {
        guard index < open.count else { return }
        for container in open[index...] where !container.title.isEmpty {
            labels.append(
                Label(
                    title: container.title.whitespaceNormalised,
                    lines: container.line...max(container.line, last),
                    isLaterTab: container.followsTab))
        }
        lastWasTab = open[index].isTab
        fence = nil
        open.removeSubrange(index...)
    }

    private static func indentation(of line: Substring) -> Int {
        line.utf8.prefix(while: \.isBlank).reduce(0) { $0 + ($1 == 0x09 ? 4 : 1) }
    }
}
