/// Whether one section can be drilled, and if not, why.
package struct SectionFinding: Sendable, Hashable {
    /// What the findings are about.
    enum Part: Sendable {
        case section
        /// The text before the first heading.
        case preamble
        /// A row of the map that finds no section.
        case missing
        /// Settings that match nothing.
        case settings
    }

    /// The file that `line` refers to: the runbook, or the map if the runbook has no such section.
    package let file: String
    /// The section's title.
    package let title: String
    /// The heading's line, or the map row's.
    package let line: Int
    /// The drills that play it, according to the map.
    package let drills: [String]
    /// All that was found, by line, notes included.
    package var findings: [RunbookFinding]
    var part = Part.section
    /// The names of the cases, if their steps differ.
    var cases: [String] = []
    /// The steps of each of ``cases``, or a single list if all cases have the same steps.
    var runs: [[Step]] = []
    /// The lines of its headings, in the order in which they are played.
    var order: [ClosedRange<Int>] = []
    /// Sentences that say what the section must print for its drills.
    var demands: [String] = []
    /// The variables that the settings give a value.
    var variables: Set<String> = []

    /// The kinds of findings that the settings accept, by line.
    var accepted: [Int: Set<RunbookFinding.Kind>] = [:]

    /// Whether it is about a section of the runbook, and not about settings or a row of the map.
    package var isOfSection: Bool { part == .section }

    /// The steps that any case plays.
    package var steps: [Step] {
        guard runs.count > 1 else { return runs.first ?? [] }
        var seen: Set<Step> = []
        return runs.joined().filter { seen.insert($0).inserted }.sorted {
            rank($0.position) < rank($1.position)
        }
    }

    /// A sort key that puts lines in the order in which the section is played.
    private func rank(_ line: Int) -> (Int, Int) { (order.firstIndex { $0.contains(line) } ?? 0, line) }

    /// How many steps it has.
    package var stepCount: Int { steps.count }

    /// Everything that keeps it from being drilled, by line.
    package var reasons: [RunbookProblem] { problems { !$0.isNote } }

    /// The findings that match `isMeant`, as problems with the file's name.
    package func problems(where isMeant: (RunbookFinding) -> Bool) -> [RunbookProblem] {
        findings.filter(isMeant).map { RunbookProblem(file: file, line: $0.line, message: $0.message) }
    }

    /// Whether it has steps, and nothing keeps them from being drilled.
    package var isDrillable: Bool { reasons.isEmpty && stepCount > 0 }

    /// Whether a drill skips something between two steps that it plays, and so tests only a part of the section.
    package var isPartial: Bool {
        let steps = steps
        guard let first = steps.first, let last = steps.last else { return false }
        let start = rank(first.position)
        let end = rank(last.block?.lastLine ?? last.position)
        return findings.contains { $0.isLeftOut && start < rank($0.line) && rank($0.line) < end }
    }

    /// How many items of each kind are not played; kinds with a count of zero are left out.
    var omissions: [(kind: RunbookFinding.Omission, count: Int)] {
        RunbookFinding.Omission.allCases.map { kind in (kind, findings.count { $0.omission == kind }) }.filter
        {
            $0.1 > 0
        }
    }

    package mutating func add(_ more: [RunbookFinding]) {
        let weighed = more.map { finding in
            guard finding.weight != .refused, accepted[finding.line]?.contains(finding.kind) == true else {
                return finding
            }
            let what = finding.message.prefix { $0 != ";" }
            return RunbookFinding(
                .note, finding.kind, line: finding.line, "\(what); the settings accept that")
        }
        findings = (findings + weighed).inOrder
    }
}
