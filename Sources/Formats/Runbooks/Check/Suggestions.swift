import Basics

/// Writes the manifest lines that would resolve a check's findings.
package enum Suggestions {
    /// A `runbook:` mapping with words in capitals to fill in.
    ///
    /// A line is commented out if it only resolves a note, skips a command whose program is missing, or turns off the
    /// recovery itself. What no setting resolves follows as comments.
    package static func yaml(for sections: [SectionFinding], of runbook: Runbook) -> String {
        var seen: Set<String> = []
        var groups: [String: [String]] = [:]
        var others: [String] = []
        let findings = sections.flatMap { section in section.findings.map { (section, $0) } }
        for (section, finding) in findings.filter({ !$0.1.isNote }) + findings.filter(\.1.isNote) {
            let resolving = finding.suggestion.map { entries(for: $0, in: runbook.builder.outline) } ?? []
            guard let suggestion = finding.suggestion, !resolving.isEmpty else {
                if !finding.isNote || finding.isLeftOut {
                    others.append("# \(section.file):\(finding.line): \(finding.message)")
                }
                continue
            }
            let skips =
                finding.kind == .missingProgram
                && suggestion == .rule(.command, line: finding.line, "run: never")
                || switchesOff(section, by: suggestion, in: runbook.builder.outline)
            for (group, identity, text) in resolving where seen.insert(group + identity).inserted {
                groups[group, default: []].append(
                    "\(finding.isNote || skips ? "# " : "")\(text)  # \(section.file):\(finding.line), \(finding.kind.rawValue)"
                )
            }
        }
        let rest = others.isEmpty ? [] : ["# No setting is suggested for these:"] + others.distinct
        let lines = mapping(of: groups) + rest
        return (lines.isEmpty ? ["# No setting is missing."] : lines).map { $0 + "\n" }.joined()
    }

    private static func mapping(of groups: [String: [String]]) -> [String] {
        guard !groups.isEmpty else { return [] }
        var lines = [
            "# For profile.yml. Replace the words in capitals and review each `run`, which is a guess. Then check again.",
            "runbook:",
        ]
        lines += groups["", default: []].map { "  " + $0 }
        for group in ["files", "sections", "values", "hosts", "steps"] {
            guard let entries = groups[group] else { continue }
            lines += ["  \(group):"] + entries.map { "    " + $0 }
        }
        return lines
    }

    static func entries(
        for suggestion: RunbookFinding.Suggestion, in outline: Outline
    ) -> [(group: String, identity: String, text: String)] {
        switch suggestion {
        case .setting(let key, let value): return [("", key, "\(key): \(value)")]
        case .entry(let group, let key, let value): return [(group, key, "\(quoted(key)): \(quoted(value))")]
        case .headings(let key, let titles):
            return [("sections", key, "\(quoted(key)): [\(titles.map(quoted).joined(separator: ", "))]")]
        case .file(let path): return path.has("..") ? [] : [("files", path, "- \(quoted(path))")]
        case .several(let all): return all.flatMap { entries(for: $0, in: outline) }
        case .blocks(let lines, let keys):
            return lines.flatMap { entries(for: .rule(.block, line: $0, keys), in: outline) }
        case .rule(let subject, let line, let keys):
            // An inline command has no block, so the rule refers to its paragraph.
            guard let anchor = anchor(subject, at: line, in: outline) ?? anchor(.prose, at: line, in: outline)
            else { return [] }
            return [("steps", anchor + keys.prefix { $0 != ":" }, "- {\(anchor), \(keys)}")]
        }
    }

    /// Whether a suggestion skips the only block of a section that changes anything.
    private static func switchesOff(
        _ section: SectionFinding, by suggestion: RunbookFinding.Suggestion, in outline: Outline
    ) -> Bool {
        guard case .rule(.block, let line, "run: never") = suggestion,
            let block = outline.blocks.on(line...line, by: \.line).first
        else { return false }
        let changing = section.steps.filter {
            !CommandEffect.all(in: $0.block?.script ?? "", typedAt: []).isEmpty
        }
        return !changing.isEmpty
            && changing.allSatisfy { (block.line...block.lastLine).contains($0.position) }
    }

    /// The keys of a rule that matches exactly what is at a line, such as `block: 'vault status', nth: 2`.
    private static func anchor(_ subject: StepRule.Subject, at line: Int, in outline: Outline) -> String? {
        let block = outline.blocks.on(0...line, by: \.line).last.flatMap { $0.lastLine >= line ? $0 : nil }
        let candidates: [String] =
            switch subject {
            case .heading: outline.labels.on(line...line, by: \.line).map(\.title)
            case .prose: outline.prose.on(line...line, by: \.line).map(\.text)
            case .block: Array((block?.lines ?? []).filter { !$0.trimmed.isEmpty }.prefix(3))
            case .command:
                block.map { Array($0.lines.dropFirst(max(0, line - $0.firstLine)).prefix(1)) } ?? []
            }
        let anchors = candidates.map { String($0.whitespaceNormalised.prefix(70)).trimmed }
            .map { (text: $0, found: outline.matches(subject, containing: $0)) }
        guard let best = anchors.min(by: { $0.found.count < $1.found.count }),
            let index = best.found.lastIndex(where: { $0.contains(line) })
        else { return nil }
        return "\(subject.rawValue): \(quoted(best.text))"
            + (best.found.count > 1 ? ", nth: \(index + 1)" : "")
    }

    private static func quoted(_ text: String) -> String { "'\(text.replacing("'", with: "''"))'" }
}
