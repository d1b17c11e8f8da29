import Basics

/// A heading of a runbook with everything under it, nested headings included.
package struct Section: Sendable, Hashable {
    /// The file's name for messages.
    package let file: String
    /// The heading's text as a reader sees it, white space normalised.
    package let title: String
    /// The heading's level, 1 to 6.
    let level: Int
    /// The heading's line.
    package let line: Int
    /// The last line that is not blank, so that adding a section after this one does not change its digest.
    let lastLine: Int
    /// The exact text of the lines `line` to `lastLine`, terminators included.
    ///
    /// The settings that affect these lines follow in a comment, so that a verdict is bound to those too.
    package let source: String
    /// The same for a person to read, without that comment.
    package var text: String { source.replacing(/\n<!-- settings:\n(?s:.*?)\n-->\n/, with: "") }
    /// The steps in the order of their lines, those of nested headings included.
    package let steps: [Step]
    /// The sections of the headings directly nested in this one.
    let subsections: [Section]
    /// The problems that keep the section from being followed to the letter, whatever the placeholders' values are.
    package let problems: [RunbookProblem]
    /// How its text was read: what is not played, what is played elsewhere, and what the author has to decide.
    package internal(set) var findings: [RunbookFinding] = []
    /// The settings that matter while it is followed.
    package var context = Context()

    /// What is needed to run the section, besides its steps.
    package struct Context: Sendable, Hashable {
        package var shell = RunbookSettings.Shell.strict
        package var values: [PlaceholderValue] = []
        /// The runbook's folder on this host, and the files in it that steps may call.
        package var folder = "."
        package var files: [String] = []
        package var startsInRepository = false
    }

    /// The SHA-256 of the UTF-8 source, in lower-case hex.
    package var sha256: String { source.utf8.sha256 }

    /// The steps before the first nested heading.
    var ownSteps: [Step] {
        steps.filter { $0.position < firstNestedLine }
    }

    /// The problems before the first nested heading.
    var ownProblems: [RunbookProblem] {
        problems.filter { ($0.line ?? 0) < firstNestedLine }
    }

    private var firstNestedLine: Int { subsections.first?.line ?? .max }

    /// The section's steps, if each of them can run.
    ///
    /// - Throws: `RunbookError` with all problems at once, before anything runs: the section's own, and placeholders
    ///   without a value.
    package func runnableSteps() throws(RunbookError) -> [Step] {
        var problems = problems
        // Steps can share a login, whose problems must be reported only once.
        var seen: Set<RunbookProblem> = []
        for block in steps.filter({ $0.block != nil }).flatMap(\.blocks) {
            for placeholder in block.placeholders {
                let problem = RunbookProblem(
                    file: block.file, line: placeholder.line,
                    message: Placeholder.unbound("<\(placeholder.name)>"))
                if seen.insert(problem).inserted { problems.append(problem) }
            }
        }
        guard problems.isEmpty else { throw RunbookError(problems) }
        return steps
    }
}
