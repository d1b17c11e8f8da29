import Foundation

/// A text to search for, whose characters can each be written in several ways.
struct SecretPattern: Sendable {
    /// The name of the secret that this text reveals.
    let name: String
    /// For each character, its spellings in UTF-8.
    private let spellings: [[[UInt8]]]

    init(_ text: String, named name: String) {
        self.name = name
        spellings = text.unicodeScalars.map { $0.isASCII ? Self.ascii[Int($0.value)] : Self.spellings($0) }
    }

    /// The first four bytes of every possible occurrence; no secret is shorter than that.
    var beginnings: Set<UInt32> {
        var found: Set<UInt32> = []
        func extend(_ begun: UInt32, of length: Int, from index: Int) {
            for way in spellings[index] {
                var value = begun
                var taken = 0
                while taken < way.count, length + taken < 4 {
                    value = value << 8 | UInt32(way[taken])
                    taken = taken + 1
                }
                if length + taken < 4, index + 1 < spellings.count {
                    extend(value, of: length + taken, from: index + 1)
                } else {
                    found.insert(value)
                }
            }
        }
        extend(0, of: 0, from: 0)
        return found
    }

    /// Where the longest occurrence that starts at `start` ends; nil when none starts there.
    func end(in bytes: UnsafeBufferPointer<UInt8>, from start: Int) -> Int? {
        // There is more than one place only if spellings are ambiguous, as `%` and `%25` are.
        var places = [start]
        for ways in spellings {
            var next: [Int] = []
            for place in places {
                for way in ways where Self.stands(way, in: bytes, at: place) {
                    let after = place + way.count
                    if !next.contains(after) { next.append(after) }
                }
            }
            if next.isEmpty { return nil }
            places = next
        }
        return places.max()
    }

    private static func stands(_ way: [UInt8], in bytes: UnsafeBufferPointer<UInt8>, at place: Int) -> Bool {
        guard place + way.count <= bytes.count else { return false }
        for (offset, byte) in way.enumerated() where bytes[place + offset] != byte { return false }
        return true
    }

    /// The spellings of all ASCII characters, computed once because secrets consist mostly of them.
    private static let ascii = (UInt8(0)..<128).map { spellings(Unicode.Scalar($0)) }

    /// How one character can be written: as it is, percent-encoded, and escaped once or twice as in JSON.
    private static func spellings(_ scalar: Unicode.Scalar) -> [[UInt8]] {
        let plain = String(scalar)
        var ways: Set<String> = [plain]
        for hex in [hexLower, hexUpper] {
            ways.insert(plain.utf8.map { "%" + hex($0) }.joined())
            ways.insert(plain.utf16.map { "\\u" + hex(UInt8($0 >> 8)) + hex(UInt8($0 & 0xff)) }.joined())
        }
        if scalar == " " { ways.insert("+") }
        if let short = shortEscapes[scalar] { ways.insert("\\" + short) }
        for way in ways where way.hasPrefix("\\") {
            let again = way.replacing("\\", with: "\\\\").replacing("\"", with: "\\\"")
            ways.formUnion([again, again.replacing("/", with: "\\/")])
        }
        return ways.map { Array($0.utf8) }
    }

    private static let shortEscapes: [Unicode.Scalar: String] = [
        "\"": "\"", "\\": "\\", "/": "/", "\n": "n", "\r": "r", "\t": "t", "\u{8}": "b", "\u{c}": "f",
    ]

    private static func hexLower(_ byte: UInt8) -> String { [byte].hex }
    private static func hexUpper(_ byte: UInt8) -> String { [byte].hex.uppercased() }
}

extension SecretPattern {
    /// All texts that reveal a secret.
    static func texts(of value: String, named name: String) throws -> Set<String> {
        let allowed = CharacterSet.alphanumerics.union(CharacterSet(charactersIn: "._- "))
        guard !name.isEmpty, name.unicodeScalars.allSatisfy(allowed.contains) else {
            throw DrillError(
                "a secret has an unusable name; name it in letters, digits, space, '.', '_' or '-'")
        }
        let secret = value.trimmingCharacters(in: .whitespacesAndNewlines)
        guard secret.unicodeScalars.count >= Redactor.shortestSecret else {
            throw DrillError(
                "the secret '\(name)' is shorter than \(Redactor.shortestSecret) characters and cannot be "
                    + "redacted safely; use a longer one")
        }
        var texts: Set<String> = [secret]
        for whole in [secret] + lines(of: secret) {
            texts.insert(whole)
            texts.insert(whole.utf8.hex)
            texts.insert(whole.utf8.hex.uppercased())
            let encoded = base64(of: Array(whole.utf8))
            texts.formUnion(encoded)
            texts.formUnion(encoded.map { $0.replacing("+", with: "-").replacing("/", with: "_") })
        }
        if let decoded = Data(base64Encoded: secret), decoded.count >= 16 {
            texts.insert(decoded.hex)
            texts.insert(decoded.hex.uppercased())
        }
        return texts
    }

    /// The lines of a multi-line secret, such as a private key, that reveal part of it on their own.
    private static func lines(of secret: String) -> [String] {
        guard secret.contains(where: \.isNewline) else { return [] }
        return secret.split(whereSeparator: \.isNewline)
            .map { $0.trimmingCharacters(in: .whitespaces) }
            .filter { $0.count >= 16 && !$0.hasPrefix("-----") }
    }

    /// The bytes in base64, by themselves and within a longer encoded text.
    ///
    /// Base64 encodes three bytes at a time, so within a longer text there are three alignments. For each, only the
    /// characters are kept that do not depend on the neighbouring bytes.
    private static func base64(of bytes: [UInt8]) -> Set<String> {
        let alone = Data(bytes).base64EncodedString()
        var texts: Set<String> = [alone, String(alone.prefix { $0 != "=" })]
        for before in 0..<3 {
            let shifted = Data(Array(repeating: 0, count: before) + bytes).base64EncodedString()
            let certain = (before + bytes.count) * 8 / 6
            let uncertain = [0, 2, 3][before]
            texts.insert(String(shifted.prefix(certain).dropFirst(uncertain)))
        }
        return texts
    }
}
