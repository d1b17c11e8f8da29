/// Edited copies of a section, for controls.
///
/// The remaining steps keep their line numbers. A note of the change is added at the end of the source, so that an
/// edited copy never has the digest of the runbook's section.
extension Section {
    /// A copy without one step.
    package func removing(step: Step) -> Section {
        changing(step, note: "without the step at line \(step.position)") { _ in nil }
    }

    /// A copy in which a step's block holds another script; a step without a block stays as it is.
    package func replacing(step: Step, script: String) -> Section {
        guard step.block != nil else { return self }
        let script = script.hasSuffix("\n") || script.isEmpty ? script : script + "\n"
        return changing(step, note: "at line \(step.position) instead:\n\(script)") {
            $0.replacing(script: script)
        }
    }

    /// A copy without the `once` rule for the subject at a line.
    package func removingOnce(at line: Int) -> Section {
        steps.filter { $0.once?.line == line }.reduce(self) { section, step in
            var repeated = step
            repeated.once = nil
            return section.changing(step, note: "line \(step.position) is repeated") { _ in repeated }
        }
    }

    /// A copy with the heading alone, and no steps.
    package var emptied: Section {
        copy(source: source + "<!-- changed: emptied -->\n", steps: [], subsections: [], problems: [])
    }

    private func changing(_ step: Step, note: String, with change: (Step) -> Step?) -> Section {
        guard steps.contains(step) else { return self }
        return copy(
            source: source + "<!-- changed: \(note) -->\n",
            steps: steps.compactMap { $0 == step ? change($0) : $0 },
            subsections: subsections.map { $0.changing(step, note: note, with: change) },
            problems: problems)
    }

    func copy(
        source: String, steps: [Step], subsections: [Section], problems: [RunbookProblem]
    ) -> Section {
        Section(
            file: file, title: title, level: level, line: line, lastLine: lastLine, source: source,
            steps: steps, subsections: subsections, problems: problems, findings: findings, context: context)
    }
}
