/// Replaces several texts at once, the longest first, and never inside a longer name.
package struct Replacement: Sendable {
    /// The kind of text, which decides which neighbouring characters prevent a match.
    package enum Kind: Sendable {
        /// `YYYYMMDD` is found in `vault-YYYYMMDD.snap`, but not in `$YYYYMMDD`.
        case placeholder
        /// `10.0.0.1` is found in `https://10.0.0.1:8200`, but not in `10.0.0.12` or `10.0.0.1.nip.io`.
        case host
    }

    private let pairs: [UInt8: [(old: [UInt8], new: String)]]
    private let kind: Kind

    package init(_ pairs: [(old: String, new: String)], of kind: Kind) {
        let sorted = pairs.map { (old: Array($0.old.utf8), new: $0.new) }.filter { !$0.old.isEmpty }
            .sorted { $0.old.count > $1.old.count }
        self.pairs = Dictionary(grouping: sorted) { $0.old[0] }
        self.kind = kind
    }

    /// The places in the UTF-8 that would be replaced, with their new texts.
    package func matches(in bytes: [UInt8]) -> [(range: Range<Int>, new: String)] {
        guard !pairs.isEmpty else { return [] }
        var found: [(range: Range<Int>, new: String)] = []
        var index = 0
        while index < bytes.count {
            let pair = pairs[bytes[index]]?.first {
                bytes[index...].starts(with: $0.old) && standsAlone(index..<index + $0.old.count, in: bytes)
            }
            if let pair { found.append((index..<index + pair.old.count, pair.new)) }
            index += pair?.old.count ?? 1
        }
        return found
    }

    package func callAsFunction(_ text: String) -> String {
        let bytes = Array(text.utf8)
        return Self.applying(matches(in: bytes), to: bytes)
    }

    /// The text with some places replaced; they are in order and do not overlap.
    static func applying(_ edits: [(range: Range<Int>, new: String)], to bytes: [UInt8]) -> String {
        var result: [UInt8] = []
        var copied = 0
        for edit in edits where edit.range.lowerBound >= copied {
            result += bytes[copied..<edit.range.lowerBound] + edit.new.utf8
            copied = edit.range.upperBound
        }
        return String(decoding: result + bytes[copied...], as: UTF8.self)
    }

    /// Whether a word is the name of a variable that is read or assigned there.
    static func isVariable(_ range: Range<Int>, in bytes: [UInt8]) -> Bool {
        let before = bytes[..<range.lowerBound].suffix(2)
        return before.last?.isOne(of: "$") == true || before.elementsEqual("${".utf8)
            || bytes[range.upperBound...].first?.isOne(of: "=") == true
    }

    private func standsAlone(_ range: Range<Int>, in bytes: [UInt8]) -> Bool {
        let before = bytes[..<range.lowerBound].last ?? 0
        let after = bytes[range.upperBound...].first ?? 0
        switch kind {
        case .placeholder:
            let opens = bytes[range.lowerBound].isWord
            let closes = bytes[range.upperBound - 1].isWord
            return !(opens && (before.isLetter || before.isDigit))
                && !(closes && (after.isLetter || after.isDigit))
                && !(opens && closes && Self.isVariable(name(around: range, in: bytes), in: bytes))
        case .host:
            let next = bytes[range.upperBound...].dropFirst().first ?? 0
            let isDefault = bytes[..<range.lowerBound].suffix(2).elementsEqual(":-".utf8)
            return !before.isWord && (isDefault || !before.isOne(of: ".-$")) && !after.isWord
                && !(after.isOne(of: ".-") && next.isWord)
        }
    }

    private func name(around range: Range<Int>, in bytes: [UInt8]) -> Range<Int> {
        let before = bytes[..<range.lowerBound].suffix(64).reversed().prefix(while: \.isWord).count
        let after = bytes[range.upperBound...].prefix(64).prefix(while: \.isWord).count
        return range.lowerBound - before..<range.upperBound + after
    }
}
