/// One line of a trace as `strace -f -o` writes it, in its parts.
struct TraceLine {
    /// What the line reports.
    enum Content: Equatable {
        /// A whole call: its name and arguments, and what it returned.
        case call(String, result: String)
        /// The beginning of a call whose end stands on a later line, because other threads' calls came in between.
        case begun(String)
        /// The end of such a call.
        case resumed(String)
        /// Another thread of this process ran a program, and goes on under the number of the first thread.
        case superseded(by: Int32)
        /// The thread exited or was killed.
        case end
    }

    /// The thread, as the host numbers it.
    let thread: Int32
    let content: Content

    /// Parses a line; nil if it is not strace output.
    init?(_ line: Substring) {
        let words = line.drop { $0 == " " }
        guard let thread = Int32(words.prefix(while: \.isNumber)) else { return nil }
        let said = words.drop(while: \.isNumber).drop { $0 == " " }
        guard let content = Self.content(said) else { return nil }
        self.thread = thread
        self.content = content
    }

    private static func content(_ said: Substring) -> Content? {
        if said.hasPrefix("+++ superseded by execve in pid ") {
            return Int32(said.dropFirst(32).prefix(while: \.isNumber)).map { .superseded(by: $0) }
        }
        if said.hasPrefix("+++ ") { return .end }
        if said.hasPrefix("<... ") {
            guard let end = said.firstRange(of: " resumed>") else { return nil }
            return .resumed(String(said[end.upperBound...]))
        }
        // `???` stands for a call that a thread never made, because it was killed first.
        guard said.first?.isLetter == true || said.hasPrefix("???"), said.contains("(") else { return nil }
        // The thread was gone before strace had printed the whole call, which may have been made.
        if said.hasSuffix("<detached ...>") { return .call(String(said.dropLast(14)), result: "?") }
        if said.hasSuffix("<unfinished ...>") { return .begun(String(said.dropLast(16))) }
        return whole(String(said))
    }

    /// Splits `call(arguments) = result` into the call and its result; nil if there is no result.
    static func whole(_ said: String) -> Content? {
        var end = said.endIndex
        while end > said.startIndex {
            end = said.index(before: end)
            // A call's result follows a closing parenthesis, blanks and `=`.
            guard said[end] == "=", said[..<end].hasSuffix(" ") else { continue }
            let before = said[..<end].reversed().drop { $0 == " " }
            guard before.first == ")" else { continue }
            let call = String(String(before.reversed()).dropLast())
            return .call(call, result: String(said[said.index(after: end)...].drop { $0 == " " }))
        }
        return nil
    }
}
