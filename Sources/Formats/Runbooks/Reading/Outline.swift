/// A title with the lines that it covers: a heading, a bold line, a tab, an admonition or a `<details>`.
struct Label: Sendable {
    let title: String
    let lines: ClosedRange<Int>
    /// The heading's level; nil for the others.
    var level: Int?
    /// Whether it is a tab that follows another.
    var isLaterTab = false

    var line: Int { lines.lowerBound }
}

/// A block of code of any language, fenced or indented.
struct CodeBlock: Sendable {
    /// The line of the opening fence, or the first line of an indented block.
    let line: Int
    let firstLine: Int
    /// What follows the opening fence; nil for an indented block.
    let info: String?
    let lines: [String]
    /// The item that it belongs to, as a step without a block.
    var item: Step
    /// The paragraph right above it.
    let leadIn: String

    var lastLine: Int { firstLine + lines.count - 1 }

    /// Whether it runs under the standard reading.
    var isShellFence: Bool {
        Block.languages.contains(info?.prefix { !$0.isWhitespace }.lowercased() ?? "")
    }

    /// The language in any dialect's spelling: `bash`, `{.bash}`, `sh{name=x}`, `{code-block} bash`.
    var language: String {
        let names = (info ?? "").lowercased().split { !$0.isLetter && !$0.isNumber && !"-=".contains($0) }
        return names.first { !["code-block", "code"].contains($0) }.flatMap {
            $0.contains("=") ? nil : String($0)
        } ?? ""
    }
}

/// A paragraph, or a table.
struct Prose: Sendable {
    let text: String
    /// The lines of the paragraph, of its list item, and of the blocks that follow it.
    var lines: ClosedRange<Int>
    /// The texts in backquotes or in `<code>`.
    let code: [String]
    /// Whether it begins a numbered item or a task.
    let isNumbered: Bool
    /// Whether it is a list item that links to a heading, as in a table of contents.
    let isReference: Bool
    let isMarked: Bool
    let isBold: Bool
    let isTable: Bool
    /// For an item of a list, the paragraph or heading right above that list.
    let introduction: String?

    var line: Int { lines.lowerBound }
}

/// An HTML comment that begins with `drillctl:`.
struct Directive: Sendable {
    static let opening = "drillctl:"

    let line: Int
    /// The YAML after the opening.
    let text: String
    /// Whether the comment is inside a paragraph or a heading, and so applies to that instead of to what follows.
    let isInline: Bool

    init?(html: String, line: Int, isInline: Bool) {
        guard html.has(Self.opening) else { return nil }
        let comment = html.trimmed
        let inside = comment.dropFirst(4).drop(while: \.isWhitespace)
        guard comment.hasPrefix("<!--"), inside.hasPrefix(Self.opening) else { return nil }
        let rest = inside.dropFirst(Self.opening.count)
        text = String(rest[..<(rest.firstRange(of: "-->")?.lowerBound ?? rest.endIndex)])
        self.line = line
        self.isInline = isInline
    }
}

/// The parts of a runbook's text, each list in the order of the lines.
struct Outline: Sendable {
    let name: String
    let source: SourceText
    let labels: [Label]
    let headings: [Label]
    /// The labels by their titles.
    let titled: [String: [Label]]
    let blocks: [CodeBlock]
    let prose: [Prose]
    /// All `[HUMAN]` items, and the `[AGENT]` items that contain no other items.
    let markedItems: [Step]
    let directives: [Directive]
    /// The lines of `<pre>` elements.
    let preformatted: [Int]
    let problems: [RunbookProblem]
    /// The first lines of the blocks that run under the standard reading.
    let shellFences: Set<Int>
    /// Whether the file has blocks and no heading, so that its name is the title of its only section.
    let isOneSection: Bool

    init(text: String, name: String, reading: RunbookSettings.Reading) {
        let source = SourceText(text)
        let written = Layout.withoutFrontMatter(source.lines.map { String(SourceText.withoutTerminator($0)) })
        let layout = Layout(written)
        let wide = RunbookReader(lines: layout.lines, name: name)
        // The standard reading takes the text literally, but needs the wide one to report what it skips.
        let exact =
            reading == .wide || layout.lines == written ? wide : RunbookReader(lines: written, name: name)
        let fences = exact.blocks.filter(\.isShellFence)
        let taken = Set(fences.map(\.firstLine))

        self.name = name
        self.source = source
        shellFences = taken
        blocks = (fences + wide.blocks.filter { !taken.contains($0.firstLine) }).sorted { $0.line < $1.line }
        prose = wide.prose
        markedItems = exact.markedItems
        directives = wide.directives
        preformatted = wide.preformatted
        problems = exact.problems
        isOneSection = exact.headings.isEmpty && !blocks.isEmpty
        let fileName = name.split(separator: "/").last ?? ""
        let title = String(fileName[..<(fileName.lastIndex(of: ".") ?? fileName.endIndex)])
        let headings = isOneSection ? [.init(title: title, level: 1, line: 1)] : exact.headings
        labels = (Self.labels(of: headings, and: wide.prose, in: source) + layout.labels)
            .sorted { $0.line < $1.line }
        self.headings = labels.filter { $0.level != nil }
        titled = Dictionary(grouping: labels, by: \.title)
    }

    /// The heading around each heading, by the line of the inner one.
    var parents: [Int: Label] {
        var open: [Label] = []
        return headings.reduce(into: [:]) { parents, heading in
            open.removeAll { $0.level ?? 0 >= heading.level ?? 0 }
            parents[heading.line] = open.last
            open.append(heading)
        }
    }

    /// Makes labels: a heading ends at the next heading of its level or above, a bold line at the next heading or bold line.
    private static func labels(
        of headings: [RunbookReader.Heading], and prose: [Prose], in source: SourceText
    ) -> [Label] {
        let boldLevel = 7
        let titles =
            headings + prose.filter(\.isBold).map { .init(title: $0.text, level: boldLevel, line: $0.line) }
        var nextLine = [Int](repeating: source.lines.count + 1, count: boldLevel + 1)
        return titles.sorted { ($0.line, $0.level) > ($1.line, $1.level) }.map { title in
            var last = nextLine[title.level] - 1
            // Blank lines at the end are left out, so that adding a section does not change the digest of the one before.
            while last > title.line, source.isBlank(last) { last -= 1 }
            for level in title.level...boldLevel { nextLine[level] = title.line }
            return Label(
                title: title.title, lines: title.line...max(title.line, last),
                level: title.level < boldLevel ? title.level : nil)
        }
    }
}
