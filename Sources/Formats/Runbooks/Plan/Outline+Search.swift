import StrictYAML

/// Finds the part of a runbook that a setting or the map refers to.
extension Outline {
    /// A title in lower case, without its number, emoji, `{#anchor}` and punctuation.
    static func bare(_ title: String) -> String {
        let text = title.hasSuffix("}") ? title.prefix { $0 != "{" } : title[...]
        var words = String(text).words.split(separator: " ")[...]
        if ["step", "scenario", "procedure"].contains(words.first),
            words.dropFirst().first?.first?.isNumber == true
        {
            words = words.dropFirst()
        }
        return words.drop { $0.allSatisfy(\.isNumber) }.joined(separator: " ")
    }

    /// The labels with exactly this title, or else those with the same ``bare(_:)`` title; headings are preferred.
    func labels(titled title: String) -> [Label] {
        let bare = Self.bare(title)
        let exact = titled[title] ?? []
        let found = exact.isEmpty && !bare.isEmpty ? labels.filter { Self.bare($0.title) == bare } : exact
        return found.contains { $0.level != nil } ? found.filter { $0.level != nil } : found
    }

    /// The heading that was probably meant, for a title that no heading has.
    func nearestHeading(to title: String) -> Label? {
        if let same = labels(titled: title).first { return same }
        if let misspelt = NearestName.to(title, among: headings.map(\.title).filter { $0.count < 200 }) {
            return headings.first { $0.title == misspelt }
        }
        // Compare word stems, so that "sealed" finds "Unsealing".
        let stems = Self.bare(title).split(separator: " ").filter { $0.count > 3 }.map {
            String($0.prefix(4))
        }
        let scored = headings.map { label in (label, stems.count(where: label.title.lowercased().has)) }
        return scored.filter { $0.1 > 0 && $0.1 * 2 >= stems.count }.max { $0.1 < $1.1 }?.0
    }

    /// Says why a title does not name exactly one heading.
    func mismatch(_ title: String, _ found: [Label]) -> String {
        guard found.isEmpty else {
            return
                "\(name) has \"\(title)\" at lines \(Self.list(found.map(\.line))); give each its own "
                + "title, or put `<!-- drillctl: plays: NAME -->` above the one to drill"
        }
        let nearest = nearestHeading(to: title).map { "; the nearest is \"\($0.title)\" at line \($0.line)" }
        return "\(name) has no heading \"\(title)\"\(nearest ?? "")"
    }

    /// The line ranges of the headings, paragraphs, blocks or commands that contain a text.
    func matches(_ subject: StepRule.Subject, containing text: String) -> [ClosedRange<Int>] {
        func has(_ line: String) -> Bool {
            line.has(text) || line.has(anyOf: ["  ", "\t"]) && line.whitespaceNormalised.has(text)
        }
        switch subject {
        case .heading:
            let exact = titled[text] ?? []
            return (exact.isEmpty ? labels.filter { has($0.title) } : exact).map(\.lines)
        case .prose:
            let shown = text.filter { !"`*".contains($0) }
            return prose.filter { $0.text.has(anyOf: [text, shown]) }.map(\.lines)
        case .block: return blocks.filter { $0.lines.contains(where: has) }.map { $0.line...$0.lastLine }
        case .command:
            return blocks.filter { $0.lines.contains(where: has) }.flatMap { block in
                // Match whole statements, or else half of one could still run.
                let typed = BlockReading(block, isChosen: true).lines
                return ShellScript(typed.joined(separator: "\n")).statements.map(\.lines)
                    .filter { block.lines[$0].contains(where: has) }
                    .map { block.firstLine + $0.lowerBound...block.firstLine + $0.upperBound }
            }
        }
    }

    /// The lines that a rule of the manifest is about.
    func lines(of rule: StepRule.Anchored) throws(RunbookError) -> ClosedRange<Int> {
        func failure(_ message: String) -> RunbookError { RunbookError([rule.origin.problem(message)]) }
        var found = matches(rule.subject, containing: rule.text)
        if let under = rule.under {
            let scopes = labels(titled: under)
            guard scopes.count == 1 else { throw failure(mismatch(under, scopes)) }
            found = found.filter { scopes[0].lines.contains($0.lowerBound) }
        }
        let what = "\(rule.subject.rawValue) with \"\(rule.text)\""
        let lines = Self.list(found.map(\.lowerBound))
        guard !found.isEmpty else {
            let place = rule.under.map { " under \"\($0)\"" } ?? ""
            let nearest = nearest(rule.subject, to: rule.text).map {
                " (the nearest is \($0.text.quoted) at line \($0.line))"
            }
            throw failure(
                "\(name) has no \(what)\(place)\(nearest ?? ""); quote its current text, or remove this entry"
            )
        }
        guard found.count == 1 || rule.nth != nil else {
            throw failure(
                "\(name) has a \(what) at lines \(lines); quote more of it, or add `under` or `nth`")
        }
        guard let match = found.dropFirst((rule.nth ?? 1) - 1).first else {
            throw failure(
                "\(name) has a \(what) only at \(found.count == 1 ? "line" : "lines") \(lines); lower `nth`")
        }
        return match
    }

    /// The line that has the most three-letter groups of a text; nil if no line has half of them.
    private func nearest(_ subject: StepRule.Subject, to text: String) -> (text: String, line: Int)? {
        let candidates: [(text: String, line: Int)] =
            switch subject {
            case .heading: labels.map { ($0.title, $0.line) }
            case .prose: prose.map { ($0.text, $0.line) }
            case .block, .command:
                blocks.flatMap { block in zip(block.lines, block.firstLine...).map { ($0, $1) } }
            }
        let letters = Array(text.lowercased().prefix(100))
        let groups = letters.indices.dropLast(2).map { String(letters[$0...$0 + 2]) }
        let scored = candidates.map { ($0, groups.count(where: $0.text.lowercased().has)) }
        return scored.filter { $0.1 > 0 && $0.1 * 2 >= groups.count }.max { $0.1 < $1.1 }?.0
    }

    /// What a `drillctl:` comment is about: the text that contains it, or else the next heading, paragraph or block.
    func subject(of directive: Directive) -> (kind: StepRule.Subject, lines: ClosedRange<Int>, label: Label?)?
    {
        let from = directive.isInline ? directive.line : directive.line + 1
        var next: [(kind: StepRule.Subject, lines: ClosedRange<Int>, label: Label?)] = []
        if let label = labels.on(from...Int.max, by: \.line).first {
            next.append((.heading, label.lines, label))
        }
        if let prose = prose.on(from...Int.max, by: \.line).first { next.append((.prose, prose.lines, nil)) }
        if let block = blocks.on(from...Int.max, by: \.line).first {
            next.append((.block, block.line...block.lastLine, nil))
        }
        return next.min { $0.lines.lowerBound < $1.lines.lowerBound }
    }

    private static func list(_ lines: [Int]) -> String {
        lines.prefix(8).map(String.init).joined(separator: ", ") + (lines.count > 8 ? ", …" : "")
    }
}
