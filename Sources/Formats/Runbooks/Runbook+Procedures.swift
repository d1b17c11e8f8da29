import Basics

extension Runbook {
    /// The section title in a map row whose drill tests whether the lab recovers without a runbook.
    package static let noSection = "(no runbook)"

    /// The section that a ``noSection`` drill follows: switch the machines on, and wait.
    static func withoutCommands() throws(RunbookError) -> Section {
        let text = """
            # \(noSection)

            <!-- drillctl: manual: {minutes: 0, does: bring-back} -->
            Switch on the machines that are off, and wait.

            """
        return try Runbook(text: text, name: noSection).section(titled: noSection)
    }

    /// What one drill would follow: a heading, or several consecutive headings.
    package struct Procedure: Sendable {
        package let sections: [Section]

        /// Its title in the map, which is that of its first heading.
        package var title: String { sections[0].title }
        package var hasSteps: Bool { sections.contains { !$0.steps.isEmpty } }
        package var hasCommands: Bool { sections.contains(where: \.hasCommands) }
    }

    /// The procedures that cover the whole runbook.
    ///
    /// A heading such as "Diagnosis", or one whose title is repeated, is part of the heading above it.
    package var procedures: [Procedure] {
        let counts = Dictionary(sections.map { ($0.title, 1) }, uniquingKeysWith: +)
        var coveredUpTo = 0
        return sections.compactMap { section in
            guard section.line > coveredUpTo else { return nil }
            let hasParts = section.subsections.contains {
                counts[$0.title] != 1 || section.level > 1 && $0.isPhase
            }
            let row = sequence(with: section)
            guard row != nil || hasParts || !section.isOnlyTitle || isOneSequence(section) else { return nil }
            coveredUpTo = (row?.last ?? section).lastLine
            return Procedure(sections: row ?? [section])
        }
    }

    /// The smallest procedure that contains a section: the section itself, or all steps if it is a numbered step.
    package func procedure(with section: Section) -> Procedure {
        guard let row = sequence(with: section) else { return Procedure(sections: [section]) }
        let parent = sections.last { $0.line < section.line && $0.level < section.level }
        return Procedure(sections: parent.flatMap { isOneSequence($0) ? [$0] : nil } ?? row)
    }

    /// The `steps` entries that would run a section's commands which stand on their own lines outside any block.
    package func rulesForCommandsInText(of section: Section) -> [String] {
        let alone = section.findings.filter { finding in
            finding.isOfCommandInText
                && (finding.kind != .inlineCommand
                    || builder.outline.prose.on(finding.line...finding.line, by: \.line).allSatisfy { prose in
                        prose.code.contains { prose.text.filter { $0 != "`" }.hasPrefix($0) }
                    })
        }
        return alone.compactMap(\.suggestion).flatMap { Suggestions.entries(for: $0, in: builder.outline) }
            .map(\.text).distinct
    }

    /// All steps of the numbered sequence that a section belongs to; nil if it belongs to none.
    func sequence(with section: Section) -> [Section]? {
        builder.sequences[section.line]?.flatMap { sections.on($0.line...$0.line, by: \.line) }
    }

    /// Whether the nested headings that have something to do are all steps of one sequence.
    func isOneSequence(_ section: Section) -> Bool {
        let rows = section.subsections.filter { !$0.steps.isEmpty }.map {
            builder.sequences[$0.line]?.first?.line
        }
        return Set(rows).count == 1 && rows[0] != nil
    }
}

extension Section {
    /// Whether it has steps, or commands that only a setting would run.
    package var hasCommands: Bool { !steps.isEmpty || findings.contains(where: \.isOfUnplayedCommand) }

    /// Whether it has nested headings and nothing of its own, so that it needs no drill.
    var isOnlyTitle: Bool { !subsections.isEmpty && ownSteps.isEmpty && ownProblems.isEmpty }

    fileprivate var isPhase: Bool {
        title.words.begins(withAnyOf: [" diagnos", " sympt", " resolution ", " résolution "])
    }
}
