/// Reads paths as git writes them: plain, or in quotes with C escapes.
enum QuotedPath {
    /// Reads a text that consists of one path.
    static func parse(_ text: Substring) throws(GateError) -> String {
        guard text.first == "\"" else { return String(text) }
        let (path, rest) = try quoted(text)
        guard rest.isEmpty else {
            throw GateError("the diff is not understood: \(text.prefix(60)) is not a path")
        }
        return path
    }

    /// Reads the path from `a/PATH b/PATH`, which names the same file twice.
    static func parseRepeated(_ text: Substring) throws(GateError) -> String {
        let problem = GateError("the diff is not understood: \(text.prefix(120)) names two files")
        if text.first == "\"" {
            let (first, rest) = try quoted(text)
            guard rest.first == " ", first.hasPrefix("a/") else { throw problem }
            let second = try parse(rest.dropFirst())
            guard second.hasPrefix("b/"), first.dropFirst(2) == second.dropFirst(2) else { throw problem }
            return String(first.dropFirst(2))
        }
        // No character marks the end of the first path, but both paths have the same length.
        let bytes = Array(text.utf8)
        let length = (bytes.count - "a/ b/".utf8.count) / 2
        guard length > 0 else { throw problem }
        let path = Array(bytes.dropFirst("a/".utf8.count).prefix(length))
        let expected = Array("a/".utf8) + path + Array(" b/".utf8) + path
        guard bytes == expected else { throw problem }
        return String(decoding: path, as: UTF8.self)
    }

    /// The byte for each escape, by the character after the backslash; for example, `n` gives 10, the line feed.
    private static let escapes: [UInt8: UInt8] = [
        UInt8(ascii: "a"): 7, UInt8(ascii: "b"): 8, UInt8(ascii: "t"): 9, UInt8(ascii: "n"): 10,
        UInt8(ascii: "v"): 11, UInt8(ascii: "f"): 12, UInt8(ascii: "r"): 13, UInt8(ascii: "\""): 34,
        UInt8(ascii: "\\"): 92,
    ]

    /// Reads the quoted path at the beginning of a text; returns it with the rest of the text.
    private static func quoted(_ text: Substring) throws(GateError) -> (path: String, rest: Substring) {
        var path: [UInt8] = []
        let bytes = Array(text.utf8)
        var index = 1
        while index < bytes.count, bytes[index] != UInt8(ascii: "\"") {
            guard bytes[index] == UInt8(ascii: "\\"), index + 1 < bytes.count else {
                path.append(bytes[index])
                index += 1
                continue
            }
            // After an invalid escape, the index is not at a closing quote, so the guard below throws.
            guard let escape = escape(at: index, in: bytes) else { break }
            path.append(escape.byte)
            index += escape.length
        }
        guard index < bytes.count, bytes[index] == UInt8(ascii: "\"") else {
            throw GateError("the diff is not understood: \(text.prefix(60)) is not a path")
        }
        let rest = String(decoding: bytes[(index + 1)...], as: UTF8.self)
        return (String(decoding: path, as: UTF8.self), rest[...])
    }

    /// Decodes the escape whose backslash is at an index, such as `\n` or the octal `\303`; nil if it is invalid.
    private static func escape(at index: Int, in bytes: [UInt8]) -> (byte: UInt8, length: Int)? {
        if let byte = escapes[bytes[index + 1]] { return (byte, 2) }
        guard index + 3 < bytes.count else { return nil }
        let digits = String(decoding: bytes[(index + 1)...(index + 3)], as: UTF8.self)
        guard let byte = UInt8(digits, radix: 8) else { return nil }
        return (byte, 4)
    }
}
