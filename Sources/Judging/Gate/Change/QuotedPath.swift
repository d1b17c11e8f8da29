/// Reads paths as git writes them: plain, or in quotes with C escapes.
enum QuotedPath {
    static func parse(_ text: Substring) throws(GateError) -> String {
        guard text.first == "\"" else { return String(text) }
        let (path, rest) = try quoted(text)
        guard rest.isEmpty else {
            throw GateError("\(text.prefix(60)) is not a path")
        }
        return path
    }

    /// Reads the path from `a/PATH b/PATH`, which names the same file twice.
    static func parseRepeated(_ text: Substring) throws(GateError) -> String {
        let isQuoted = text.first == "\""
        guard let path = isQuoted ? try repeatedQuotedPath(in: text) : repeatedPlainPath(in: text) else {
            throw GateError("\(text.prefix(120)) names two files")
        }
        return path
    }

    /// Nil if the text does not name the same path twice.
    private static func repeatedQuotedPath(in text: Substring) throws(GateError) -> String? {
        let (first, rest) = try quoted(text)
        guard rest.first == " ", first.hasPrefix("a/") else { return nil }
        let path = first.dropFirst("a/".count)
        let second = try parse(rest.dropFirst())
        guard second.hasPrefix("b/"), second.dropFirst("b/".count) == path else { return nil }
        return String(path)
    }

    private static func repeatedPlainPath(in text: Substring) -> String? {
        // The path may contain spaces, so the text cannot be split at a space. But the path appears twice, so its
        // length follows from the length of the text.
        let bytes = Array(text.utf8)
        let length = (bytes.count - "a/ b/".utf8.count) / 2
        guard length > 0 else { return nil }
        let path = Array(bytes.dropFirst("a/".utf8.count).prefix(length))
        let expected = Array("a/".utf8) + path + Array(" b/".utf8) + path
        guard bytes == expected else { return nil }
        return String(decoding: path, as: UTF8.self)
    }

    private static let escapes: [UInt8: UInt8] = [
        UInt8(ascii: "a"): 7, UInt8(ascii: "b"): 8, UInt8(ascii: "t"): 9, UInt8(ascii: "n"): 10,
        UInt8(ascii: "v"): 11, UInt8(ascii: "f"): 12, UInt8(ascii: "r"): 13, UInt8(ascii: "\""): 34,
        UInt8(ascii: "\\"): 92,
    ]

    /// Reads the quoted path at the beginning of a text; returns it with the rest of the text.
    private static func quoted(_ text: Substring) throws(GateError) -> (path: String, rest: Substring) {
        let notAPath = GateError("\(text.prefix(60)) is not a path")
        let bytes = Array(text.utf8)
        var path: [UInt8] = []
        var index = 1  // The opening quote is skipped.
        while index < bytes.count {
            switch bytes[index] {
            case UInt8(ascii: "\""):
                let rest = String(decoding: bytes[(index + 1)...], as: UTF8.self)
                return (String(decoding: path, as: UTF8.self), rest[...])
            case UInt8(ascii: "\\"):
                guard let escape = escape(at: index, in: bytes) else { throw notAPath }
                path.append(escape.byte)
                index += escape.length
            default:
                path.append(bytes[index])
                index += 1
            }
        }
        throw notAPath  // The closing quote is missing.
    }

    /// Decodes an escape such as `\n` or the octal `\303`, whose length includes the backslash; nil if it is invalid.
    private static func escape(at index: Int, in bytes: [UInt8]) -> (byte: UInt8, length: Int)? {
        let afterBackslash = bytes[(index + 1)...]
        if let letter = afterBackslash.first, let byte = escapes[letter] { return (byte: byte, length: 2) }
        let digits = afterBackslash.prefix(3)
        guard digits.count == 3, let byte = UInt8(String(decoding: digits, as: UTF8.self), radix: 8) else {
            return nil
        }
        return (byte: byte, length: 4)
    }
}
