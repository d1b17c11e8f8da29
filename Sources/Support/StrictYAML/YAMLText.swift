/// Writes values as they stand in a YAML file that a person will read.
package enum YAMLText {
    /// A list in one line, such as `[a, 'b c']`.
    package static func list(_ texts: [String]) -> String { "[\(texts.map(quoted).joined(separator: ", "))]" }

    /// A text in one line, with quotes unless it is a plain word or a path.
    package static func quoted(_ text: String) -> String {
        text.wholeMatch(of: /[A-Za-z0-9_.\/][A-Za-z0-9_.\/-]*/) != nil
            ? text : "'\(text.replacing("'", with: "''").replacing("\n", with: " "))'"
    }
}
