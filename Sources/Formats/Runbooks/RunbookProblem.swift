/// One thing that is wrong in a runbook or a map, and where.

package struct RunbookProblem: Sendable, Hashable, CustomStringConvertible {
    /// The file's name as messages show it, or its path if it could not be read.
    package let file: String
    /// The line, counted from 1; nil if the problem is about the whole file.
    package let line: Int?
    /// What is wrong and what to do about it; never contains a placeholder's value.
    package let message: String

    package init(file: String, line: Int?, message: String) {
        self.file = file
        self.line = line
        self.message = message
    }

    /// `FILE:LINE`, or `FILE` if there is no line.
    package var location: String { line.map { "\(file):\($0)" } ?? file }

    /// `FILE:LINE: message`.
    package var description: String { "\(location): \(message)" }
}

/// The only error that this module throws: the problems found, never an empty list.

package struct RunbookError: Error, Sendable, Hashable, CustomStringConvertible {
    /// What was found, in the order of the lines.
    package let problems: [RunbookProblem]

    package init(_ problems: [RunbookProblem]) { self.problems = problems }

    init(file: String, line: Int? = nil, _ message: String) {
        self.init([RunbookProblem(file: file, line: line, message: message)])
    }

    /// One line for each problem.
    package var description: String { problems.map(\.description).joined(separator: "\n") }
}
