/// One of bash's own messages, `FILE: line N: …`.
///
/// N is the line in the Markdown file, because each block's file is padded with empty lines.
struct BashComplaint: Equatable {
    var line: Int
    var message: String

    /// The last of bash's messages about the block's file.
    ///
    /// For a syntax error bash prints two messages; this returns the one that says what is wrong.
    static func last(in text: String, file: String) -> BashComplaint? {
        var found: [BashComplaint] = []
        for line in text.split(whereSeparator: \.isNewline) {
            guard let start = line.firstRange(of: "/" + file + ": line ") else { continue }
            let rest = line[start.upperBound...]
            guard let colon = rest.firstIndex(of: ":"), let number = Int(rest[..<colon]) else { continue }
            let message = rest[rest.index(after: colon)...].drop(while: \.isWhitespace)
            found.append(BashComplaint(line: number, message: String(message)))
        }
        // A message that begins with a backquote only quotes the line.
        return found.last(where: { !$0.message.hasPrefix("`") }) ?? found.last
    }
}
