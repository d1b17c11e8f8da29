/// Finds the line of a program's output that says why it has failed.
package enum LastError {
    private static let longest = 360
    /// How many messages before the last error are searched for its cause.
    private static let longestRun = 8

    /// The last message that reads like an error, or else the last message; nil if there is none.
    ///
    /// A program often goes on after its error, with a hint, a line of SQL or a goodbye from SSH. If several errors
    /// follow each other, the first usually has the cause, so it is quoted before the last.
    package static func of(_ output: String) -> String? {
        let all = messages(in: output)
        let recent = all.suffix(40).filter { !onlyPointsElsewhere($0) }
        // Compose puts a container's name before each line of its log. Only a clear error in such a quote counts.
        let own = recent.filter { !$0.contains(/^[\w.-]+ +\|\s/) }
        guard let error = recent.last(where: isClearError) ?? own.last(where: isComplaint) else {
            return (own.last ?? all.last)?.shortened(to: longest)
        }
        let cause = firstOfRun(before: error, in: own)
        return [cause, error].compactMap { $0?.shortened(to: longest) }.joined(separator: "; ")
    }

    private static func isClearError(_ message: String) -> Bool {
        message.contains(/(?i)error|exception|fatal|emerg|panic|denied|problem:/)
    }

    private static func isComplaint(_ message: String) -> Bool {
        message.contains(/(?i)\b(cannot|can't|could not|failed|invalid|refused|no such)\b/)
    }

    /// The first of the errors that come right before `error`; nil if there is none.
    private static func firstOfRun(before error: String, in messages: [String]) -> String? {
        guard let end = messages.lastIndex(of: error) else { return nil }
        // A service that is started again repeats its errors, with other times and process ids.
        var seen = [error.filter(\.isLetter)]
        var first: String?
        for message in messages[..<end].suffix(longestRun).reversed() {
            let isTrace = message.contains(/^(Traceback|File "|raise |at )/)
            let isError = (isClearError(message) || isComplaint(message)) && !message.contains(/(?i)\bwarn/)
            let letters = message.filter(\.isLetter)
            guard isError, !isTrace, !seen.contains(letters) else { break }
            seen.append(letters)
            first = message
        }
        return first
    }

    /// Splits an output into messages.
    ///
    /// A line that ends with a colon goes on in the indented lines below it.
    private static func messages(in output: String) -> [String] {
        var messages: [String] = []
        // The indentation of the last line that ended with a colon; deeper lines continue its message.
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
                // curl writes its error behind its progress, on the same line.
                let noise = /\d{4}-\d\d-\d\dT[\d:.]+Z +|[-\d :.kMG]+(?=curl: )/
                messages.append(String(text.trimmingPrefix(noise)))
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
