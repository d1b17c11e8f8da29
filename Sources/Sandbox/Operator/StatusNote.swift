/// A line such as `[RUNBOOK.md:12: exit status 1]`, which a trap prints into a step's output.
struct StatusNote {
    /// For `printf`, with the runbook's name, the line and the status.
    static let format = #"[%s:%s: exit status %s]\n"#

    let line: Int
    let status: Int32

    /// The ERR trap's command; it tells `StatementWatch` that this statement needs no second note.
    static func command(file: String) -> String {
        "printf '\(format)' \(file.shellQuoted) \"$LINENO\" \"$?\" >&2; __drill_noted=yes"
    }

    /// The notes about a runbook in all that a step printed, in order.
    static func all(in result: ShellStepResult, file: String) -> [StatusNote] {
        [result.stderr, result.stdout, result.terminal].flatMap { $0.text.split(separator: "\n") }
            .filter { $0.hasSuffix("]") }
            .compactMap { text in
                guard let match = text.suffix(40).firstMatch(of: /:(\d+): exit status (\d+)\]$/),
                    text[..<match.range.lowerBound].hasSuffix("[" + file),
                    let line = Int(match.1), let status = Int32(match.2)
                else { return nil }
                return StatusNote(line: line, status: status)
            }
    }

    /// Whether a line of output is such a note.
    static func isOne(_ line: Substring) -> Bool {
        line.hasPrefix("[") && line.wholeMatch(of: /\[.*:\d+: exit status \d+\]/) != nil
    }
}
