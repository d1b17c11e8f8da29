/// Walks a parsed document once and collects headings, prose, items, blocks and problems.
struct RunbookReader {
    struct Heading {
        let title: String
        let level: Int
        let line: Int
    }

    /// A marked item, or the prose above unmarked blocks.
    private struct Item {
        /// Who does it; nil if there is no mark.
        let role: Role?
        let text: String
        let line: Int
        /// The node indices that belong to it.
        let extent: Range<Int>
        var prose: [String]
        /// Indices into the reader's blocks.
        var blocks: [Int] = []
        var holdsItems = false
    }

    /// The last paragraph under the current heading, and the item that was made of it, if any.
    private struct Paragraph {
        let text: String
        let line: Int
        var item: Int?
    }

    private let name: String
    private let source: SourceText
    private let document: MarkdownDocument
    private let fences: FenceCheck
    private(set) var headings: [Heading] = []
    private(set) var blocks: [CodeBlock] = []
    private(set) var prose: [Prose] = []
    private(set) var markedItems: [Step] = []
    private(set) var directives: [Directive] = []
    private(set) var preformatted: [Int] = []
    private var items: [Item] = []
    private(set) var problems: [RunbookProblem] = []
    /// The lines that have an item's mark.
    private var marked: Set<Int> = []
    /// The marked items around the node being visited, innermost last.
    private var openItems: [Int] = []
    private var nearest: Paragraph?
    /// The text right above each list, by the list's node.
    private var introductions: [Int: String] = [:]

    init(lines: [String], name: String) {
        let text = lines.map { $0 + "\n" }.joined()
        self.name = name
        source = SourceText(text)
        document = MarkdownDocument(parsing: text)
        fences = FenceCheck(source: source, document: document)
        for index in document.nodes.indices {
            while let last = openItems.last, items[last].extent.upperBound <= index { openItems.removeLast() }
            switch document.nodes[index].kind {
            case .heading: visitHeading(index)
            case .paragraph: visitParagraph(index)
            case .codeBlock: visitBlock(index)
            case .htmlBlock: visitHTML(index)
            case .table: addProse(index, text: document.text(of: index))
            case .inlineHTML: visitComment(index)
            default: break
            }
        }
        for item in items {
            let step = Step(
                role: item.role ?? .agent, item: item.text, line: item.line, block: nil,
                expectedExits: ExpectedExits.announced(in: item.prose.joined(separator: "\n")))
            for block in item.blocks { blocks[block].item = step }
            if item.role == .human || item.role == .agent && !item.holdsItems { markedItems.append(step) }
        }
        extendProse()
        let told = Set(problems.compactMap(\.line))
        for line in LostMarks(source: source, document: document).lines(besides: marked.union(told)) {
            report(
                line,
                "this mark does not start a step; begin a paragraph or a list item with [AGENT] or "
                    + "[HUMAN] in capitals, then a space")
        }
        problems.sort { ($0.line ?? 0, $0.message) < ($1.line ?? 0, $1.message) }
    }

    private mutating func report(_ line: Int, _ message: String) {
        problems.append(RunbookProblem(file: name, line: line, message: message))
    }

    private mutating func visitHeading(_ index: Int) {
        let node = document.nodes[index]
        // A heading in a list item or a quote is part of that, not a section.
        guard node.parent == 0 else { return }
        nearest = nil
        let title = document.text(of: index)
        headings.append(Heading(title: title, level: node.level, line: node.line))
        if Mark.isIn(title) {
            report(
                node.line,
                "a mark in a heading does not start a step; put it at the start of each item under it")
        }
    }

    private mutating func visitParagraph(_ index: Int) {
        let node = document.nodes[index]
        let text = document.text(of: index)
        let parent = node.parent ?? 0
        let inListItem = document.nodes[parent].kind == .item
        let isFirst = inListItem && parent + 1 == index
        addProse(index, text: text)
        guard let mark = Mark(text) else {
            if isFirst && Mark.isIn(text) {
                report(node.line, "the mark is not at the start of the item; write [AGENT] or [HUMAN] first")
            }
            if let open = openItems.last { items[open].prose.append(text) }
            nearest = Paragraph(text: text, line: node.line, item: openItems.last)
            return
        }
        if let open = openItems.last { items[open].holdsItems = true }
        let line = isFirst ? document.nodes[parent].line : node.line
        let extent = index..<(inListItem ? document.nodes[parent].end : node.end)
        items.append(Item(role: mark.role, text: mark.item, line: line, extent: extent, prose: [mark.item]))
        marked.insert(node.line)
        openItems.append(items.count - 1)
        nearest = Paragraph(text: text, line: line, item: items.count - 1)
    }

    private mutating func visitBlock(_ index: Int) {
        let node = document.nodes[index]
        let lines = SourceText.split(node.literal).map(SourceText.withoutTerminator)
        if let fence = node.fence, let problem = fences.problem(of: node, fence: fence, lines: lines) {
            report(node.line, problem)
        }
        guard lines.contains(where: { !$0.allSatisfy(\.isWhitespace) }) else { return }
        let leadIn = nearest?.text ?? ""
        items[owner(at: index)].blocks.append(blocks.count)
        blocks.append(
            CodeBlock(
                line: node.line, firstLine: node.line + (node.fence == nil ? 0 : 1), info: node.fence?.info,
                lines: lines.map(String.init),
                item: Step(role: .agent, item: "", line: node.line, block: nil, expectedExits: []),
                leadIn: leadIn))
    }

    private mutating func visitHTML(_ index: Int) {
        let node = document.nodes[index]
        if let directive = Directive(html: node.literal, line: node.line, isInline: false) {
            directives.append(directive)
        }
        if !node.isComment, node.literal.has("<pre") { preformatted.append(node.line) }
        guard let line = FenceCheck.swallowed(by: node) else { return }
        report(line, "this fence is read as part of the HTML above it; put a blank line between them")
    }

    private mutating func visitComment(_ index: Int) {
        let line = max(prose.last?.line ?? 1, headings.last?.line ?? 1)
        guard let directive = Directive(html: document.nodes[index].literal, line: line, isInline: true)
        else { return }
        directives.append(directive)
    }

    private mutating func addProse(_ index: Int, text: String) {
        let node = document.nodes[index]
        let parent = document.nodes[node.parent ?? 0]
        let beginsItem = parent.kind == .item && node.parent == index - 1
        let written = source.line(node.line)
        let start = written.drop { $0.isWhitespace || $0 == ">" }
        let next = document.nodes[parent.end...].first?.line ?? source.lines.count + 1
        var code = document.nodes[index..<node.end].filter { $0.kind == .code }.map(\.literal)
        if text.has(anyOf: ["</code>", "</kbd>", "</tt>"]) {
            code += text.matches(of: /<(?:code|kbd|tt)>([^<]+)</).map { String($0.1) }
        }
        // A command without a fence, or indented too little for a block below a list item, is a paragraph.
        if code.isEmpty, !beginsItem, Vocabulary.isCommand(Prompt(String(start))?.typed ?? String(start)) {
            code = [start.trimmed]
        }
        let list = beginsItem ? parent.parent : nil
        if list == index - 2 {
            let heading = headings.last
            let above = prose.last
            let line = max(heading?.line ?? 0, above?.line ?? 0)
            if line > blocks.last?.line ?? 0 {
                introductions[index - 2] = line == heading?.line ? heading?.title : above?.text
            }
        }
        prose.append(
            Prose(
                text: text, lines: node.line...max(node.line, beginsItem ? next - 1 : 0), code: code,
                isNumbered: beginsItem && (start.first?.isNumber == true || text.hasPrefix("[ ]")),
                isReference: beginsItem && String(written).has("](#"),
                isMarked: Mark(text) != nil || !openItems.isEmpty,
                isBold: node.parent == 0 && index + 1 < node.end && document.nodes[index + 1].kind == .strong
                    && text.hasPrefix(document.text(of: index + 1))
                    && text.count <= document.text(of: index + 1).count + 1,
                isTable: node.kind == .table, introduction: list.flatMap { introductions[$0] }))
    }

    /// Extends each paragraph over the blocks that follow it.
    private mutating func extendProse() {
        let starts = (prose.map(\.line) + headings.map(\.line) + [source.lines.count + 1]).sorted()
        for index in prose.indices {
            let lines = prose[index].lines
            let next = starts[min(starts.partitionPoint { $0 > lines.lowerBound }, starts.count - 1)]
            prose[index].lines = lines.lowerBound...max(lines.upperBound, next - 1)
        }
    }

    /// The item that a block belongs to: the marked one around it, or else the nearest paragraph above it.
    private mutating func owner(at index: Int) -> Int {
        if let open = openItems.last { return open }
        if let item = nearest?.item { return item }
        let heading = headings.last.map { Paragraph(text: $0.title, line: $0.line) }
        let above = nearest ?? heading ?? Paragraph(text: "", line: document.nodes[index].line)
        items.append(
            Item(role: nil, text: above.text, line: above.line, extent: index..<index, prose: [above.text]))
        nearest = Paragraph(text: above.text, line: above.line, item: items.count - 1)
        return items.count - 1
    }
}
