/// Finds the line of a program's output that says why it has failed.
package enum LastError {
    private static let longest = 360

    /// The last message that reads like an error, or else the last message; nil if there is none.
    ///
    /// A program often goes on after its error, with a hint, a line of SQL or a goodbye from SSH.
    package static func of(_ output: String) -> String? {
        let all = messages(in: output)
        let recent = all.suffix(40).filter { !onlyPointsElsewhere($0) }
        // Compose puts a container's name before each line of its log. Only a clear error in such a quote counts.
        let own = recent.filter { !$0.contains(/^[\w.-]+ +\|\s/) }
        let error =
            recent.last { $0.contains(/(?i)error|exception|fatal|emerg|panic|denied|problem:/) }
            ?? own.last { $0.contains(/(?i)\b(cannot|can't|could not|failed|invalid|refused|no such)\b/) }
        return (error ?? own.last ?? all.last)?.shortened(to: longest)
    }

    /// Splits an output into messages.
    ///
    /// A line that ends with a colon goes on in the indented lines below it.
    private static func messages(in output: String) -> [String] {
        var messages: [String] = []
        // The indentation of the line that has ended with a colon, while its message goes on.
        var openDepth: Int?
        for line in output.split(whereSeparator: \.isNewline) {
            let text = line.trimmingPrefix { $0.isWhitespace || "│|".contains($0) }
            guard text.contains(where: \.isLetter), !text.contains(/^(Shared c|C)onnection to \S+ closed/)
            else {
                continue
            }
            let depth = line.count - text.count
            if let openDepth, depth > openDepth {
                messages[messages.count - 1] += " \(text)"
            } else {
                messages.append(String(text.trimmingPrefix(/\d{4}-\d\d-\d\dT[\d:.]+Z +/)))
                openDepth = text.hasSuffix(":") ? depth : nil
            }
        }
        return messages
    }

    /// Whether a message has no cause of its own, such as `An error occurred, see the log for details`.
    private static func onlyPointsElsewhere(_ message: String) -> Bool {
        !message.contains(":") && message.contains(/(?i)\b(see|refer to|check)\b.*\b(logs?|above|details)\b/)
    }
}
