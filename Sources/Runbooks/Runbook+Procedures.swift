extension Runbook {
    /// The title by which a row of the map asks whether the lab comes back by itself.
    package static let noSection = "(no runbook)"

    /// What such a drill follows.
    static func withoutCommands() throws(RunbookError) -> Section {
        let text = """
            # \(noSection)

            <!-- drillctl: manual: {minutes: 0, does: bring-back} -->
            Switch on the machines that are off, and wait.

            """
        return try Runbook(text: text, name: noSection).section(titled: noSection)
    }

    /// The sections that cover the whole runbook, each with one procedure.
    ///
    /// A heading such as "Diagnosis", or one whose title is repeated, is part of the heading above it.
    package var procedures: [Section] {
        let counts = Dictionary(sections.map { ($0.title, 1) }, uniquingKeysWith: +)
        var coveredUpTo = 0
        return sections.filter { section in
            let hasParts = section.subsections.contains {
                counts[$0.title] != 1 || section.level > 1 && $0.isPhase
            }
            guard section.line > coveredUpTo, hasParts || !section.isOnlyTitle else { return false }
            coveredUpTo = section.lastLine
            return true
        }
    }
}

extension Section {
    /// Whether it has nested headings and nothing of its own, so that it needs no drill.
    var isOnlyTitle: Bool { !subsections.isEmpty && ownSteps.isEmpty && ownProblems.isEmpty }

    fileprivate var isPhase: Bool {
        title.words.begins(withAnyOf: [
            " step ", " étape ", " diagnos", " sympt", " resolution ", " résolution ",
        ])
    }
}
