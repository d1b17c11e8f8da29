/// A `<name>` in a block, to be replaced by a value of the sandbox.
struct Placeholder: Sendable, Hashable {
    /// The name between the angle brackets.
    let name: String
    /// The Markdown line that it is on.
    let line: Int

    /// Says that a placeholder, spelt with its brackets, has no value.
    static func unbound(_ text: String) -> String {
        "placeholder \(text) is not bound to a value; give it one under `values`"
    }

    /// Whether a value is one plain word to a shell, quoted or not.
    static func isSafe(_ value: String) -> Bool {
        !value.isEmpty && !value.hasPrefix("-")
            && value.utf8.allSatisfy { byte in
                switch byte {
                case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "A")...UInt8(ascii: "Z"),
                    UInt8(ascii: "0")...UInt8(ascii: "9"):
                    true
                default: "._:/@-".utf8.contains(byte)
                }
            }
    }
}

/// Finds placeholders in a script and distinguishes them from redirections.
///
/// A placeholder is `<`, a lower-case letter, then lower-case letters, digits and hyphens, then `>`. The same text is
/// not a placeholder
/// - after `<` (`<<eof>out`, a here-document) or after a backslash (`\<word>`, an escaped bracket);
/// - before `>`, `&` or `|` (`<in>>out`, `<in>&2`, `<in>|out`: one operator to the shell);
/// - before a letter, digit, `_`, `~` or `$`, if it starts a word or comes right after a letter, digit or `_`:
///   `cat <input>output` reads one file and writes another. After other characters of a word, such as `=` or `/`, it is
///   a placeholder: `--addr=<node>x`, `https://<node>8200`.
///
/// In doubt it is a placeholder, as in `cat <input> output`, because that is the safer mistake. An unbound placeholder
/// stops the section before anything runs, and the author of a redirection only has to add a space. A placeholder
/// mistaken for a redirection would run.
struct PlaceholderScan {
    /// A placeholder, or what was clearly meant as one (`<NODE>`, `<my_node>`).
    struct Match {
        let name: String
        /// The line in the script, counted from 0.
        let lineOffset: Int
        /// Offsets into the script's UTF-8, brackets included.
        let range: Range<Int>
        /// Whether the name follows the grammar.
        let isWellFormed: Bool
    }

    private(set) var found: [Match] = []

    init(_ script: String) {
        let bytes = Array(script.utf8)
        let lineEnds = bytes.places(of: UInt8(ascii: "\n"))
        for start in bytes.places(of: UInt8(ascii: "<")) {
            let lineOffset = lineEnds.partitionPoint { $0 > start }
            let name = bytes[(start + 1)...].prefix { Self.isWord($0) || $0 == UInt8(ascii: "-") }
            guard let first = name.first, Self.isLetter(first) else { continue }
            guard name.endIndex < bytes.endIndex, bytes[name.endIndex] == UInt8(ascii: ">") else { continue }
            let range = start..<(name.endIndex + 1)
            let before = start > 0 ? bytes[start - 1] : nil
            let after = range.upperBound < bytes.endIndex ? bytes[range.upperBound] : nil
            guard !Self.isRedirection(before: before, after: after) else { continue }
            found.append(
                Match(
                    name: String(decoding: name, as: UTF8.self), lineOffset: lineOffset, range: range,
                    isWellFormed: name.allSatisfy { !Self.isUpperCase($0) && $0 != UInt8(ascii: "_") }))
        }
    }

    private static func isRedirection(before: UInt8?, after: UInt8?) -> Bool {
        if let before, before == UInt8(ascii: "<") || before == UInt8(ascii: "\\") { return true }
        guard let after else { return false }
        if ">&|".utf8.contains(after) { return true }
        let beginsWord = before.map { isWord($0) || " \t\n;|&()`".utf8.contains($0) } ?? true
        return beginsWord && (isWord(after) || "~$".utf8.contains(after))
    }

    private static func isUpperCase(_ byte: UInt8) -> Bool {
        (UInt8(ascii: "A")...UInt8(ascii: "Z")).contains(byte)
    }

    private static func isLetter(_ byte: UInt8) -> Bool {
        isUpperCase(byte) || (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(byte)
    }

    private static func isWord(_ byte: UInt8) -> Bool {
        isLetter(byte) || (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(byte) || byte == UInt8(ascii: "_")
    }
}
