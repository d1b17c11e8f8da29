/// A mistake in a YAML file that a person wrote, with its place.

package struct YAMLError: Error, Sendable, Equatable, CustomStringConvertible {
    /// The file, as it was named to the reader.
    package let file: String
    /// The line, counted from 1; nil if the mistake is not in any one line.
    package let line: Int?
    /// What is wrong, and what would be right.
    package let message: String

    /// Makes an error; see the properties.
    package init(file: String, line: Int?, message: String) {
        self.file = file
        self.line = line
        self.message = message
    }

    /// `file:line: message`, which editors can jump to.
    package var description: String { "\(file)\(line.map { ":\($0)" } ?? ""): \(message)" }
}
