/// Finds the line of a program's output that says why it has failed.
package enum LastError {
    private static let longest = 300

    /// The last line that reads like an error, or else the last line; nil if there is no line.
    ///
    /// A program often goes on after its error, with a hint, a line of SQL or a goodbye from SSH.
    package static func of(_ output: String) -> String? {
        let lines = output.split(whereSeparator: \.isNewline)
            .map { $0.trimmingPrefix(while: { $0.isWhitespace || $0 == "│" }) }
            .filter { $0.contains(where: \.isLetter) && !$0.contains(/^(Shared c|C)onnection to \S+ closed/) }
        let recent = lines.suffix(40)
        let error =
            recent.last { $0.contains(/(?i)error|exception|fatal|emerg|panic|denied/) }
            ?? recent.last { $0.contains(/(?i)\b(cannot|can't|could not|failed|invalid|refused|no such)\b/) }
        return (error ?? lines.last)?.shortened(to: longest)
    }
}
