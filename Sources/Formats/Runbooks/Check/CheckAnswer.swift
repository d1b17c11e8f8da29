/// The part of a runbook check that the user asked about; the rest is summed up in ``asides``.
package struct CheckAnswer: Sendable {
    /// What is asked.
    package enum Question: Sendable {
        /// Whether every drill of the profile can play its section.
        case everyDrill
        /// Whether the drills that find a section in this file can play it.
        case drillsWithSections
        /// Whether every section of this file could be played.
        case everySection
    }

    /// The sections that were asked about.
    package let sections: [SectionFinding]
    /// One sentence about the sections that were not asked about, and one about such drills.
    package let asides: [String]
    /// Whether all that was asked for can be drilled.
    package let isYes: Bool

    package init(_ all: [SectionFinding], to question: Question, rows: [RecoveryMap.Row] = []) {
        func isAsked(_ section: SectionFinding) -> Bool {
            switch section.part {
            case .settings: true
            case .missing: question == .everyDrill
            case .preamble: question != .drillsWithSections && !section.reasons.isEmpty
            case .section: question == .everySection || !section.drills.isEmpty
            }
        }
        sections = all.filter(isAsked).map { section in
            var section = section
            // `map check` is what reports a section without a drill.
            section.findings.removeAll { $0.message == RunbookCheck.noDrill }
            return section
        }
        let others = all.filter { !isAsked($0) }
        let undrilled = others.filter {
            $0.part == .section && ($0.stepCount > 0 || $0.findings.contains(where: \.isOfUnplayedCommand))
        }.map {
            "\($0.title) (line \($0.line))"
        }
        let missing = others.filter { $0.part == .missing }.flatMap(\.drills)
        asides =
            (undrilled.isEmpty ? [] : ["no drill tests: \(undrilled.joined(separator: "; "))"])
            + (missing.isEmpty
                ? [] : ["no section for \(missing.joined(separator: ", ")); `sections` names one"])
        let hasDrillsWithoutRunbook = rows.contains { $0.section == Runbook.noSection }
        isYes =
            (sections.contains(where: \.isDrillable) || question == .everyDrill && hasDrillsWithoutRunbook)
            && sections.allSatisfy(\.reasons.isEmpty)
    }
}
