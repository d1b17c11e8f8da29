/// Takes secrets out of text: a known one becomes `[redacted:name]`, and so does each ``SecretLook``.
///
/// A known secret is found in plain text, in hexadecimal and in base64, standard or URL-safe, also inside a longer encoded
/// text. Each of these may be percent-encoded, or escaped as in JSON once or twice. Vault prints its shares both in
/// base64 and in hexadecimal, so a base64 secret is also found as the hexadecimal of the bytes that it encodes. Not
/// found: base64 broken over lines, a secret cut in two by shell quoting, and one split over two texts.
package struct Redactor: Sendable {
    /// A redactor that knows no secrets, and removes only what looks like one.
    package static let none = Redactor()

    /// The minimum length of a secret; shorter ones are refused, because they would redact half of every text.
    package static let shortestSecret = 4

    private var patterns: [SecretPattern] = []
    /// The indices of the patterns that can match at a position, keyed by the four bytes at that position.
    private var candidates: [UInt32: [Int]] = [:]
    /// Whether any candidate begins with these two bytes, which quickly rules out almost every place in a text.
    private var pairs: [Bool] = Array(repeating: false, count: 65_536)

    /// The known secret values, by name.
    private var known: [String: Set<String>] = [:]

    private init() {}

    /// Takes secrets by name; surrounding white space is removed, since secrets that are read from files often have
    /// some.
    ///
    /// - Throws: ``DrillError``, which names the secret and never shows it, if one has fewer
    ///   than ``shortestSecret`` characters or its name is not letters, digits, space, `.`, `_` or `-`.
    package init(_ secrets: [String: String]) throws {
        self = try Redactor.none.adding(secrets)
    }

    /// This redactor with more secrets; one name may have several values.
    package func adding(_ secrets: [String: String]) throws -> Redactor {
        var extended = self
        for (name, value) in secrets.sorted(by: { $0.key < $1.key })
        where extended.known[name, default: []].insert(value).inserted {
            for text in try SecretPattern.texts(of: value, named: name) {
                extended.insert(SecretPattern(text, named: name))
            }
        }
        return extended
    }

    private mutating func insert(_ pattern: SecretPattern) {
        for beginning in pattern.beginnings {
            candidates[beginning, default: []].append(patterns.count)
            pairs[Int(beginning >> 16)] = true
        }
        patterns.append(pattern)
    }

    /// The text without known secrets, and without what looks like one.
    package func redact(_ text: String) -> String {
        let text = withoutKnownSecrets(text)
        guard SecretLook.mayBeIn(text) else { return text }
        return SecretLook.all.reduce(text) { $1.removed(from: $0, leaving: $1.mark) }
    }

    /// Overlapping secrets are replaced together, under the name of the longest one.
    func withoutKnownSecrets(_ text: String) -> String {
        guard !patterns.isEmpty else { return text }
        var text = text
        return text.withUTF8 { bytes in
            let found = ranges(in: bytes)
            guard !found.isEmpty else { return String(decoding: bytes, as: UTF8.self) }
            var result: [UInt8] = []
            result.reserveCapacity(bytes.count)
            var kept = 0
            for match in found {
                result += bytes[kept..<match.range.lowerBound]
                result += Array("[redacted:\(match.name)]".utf8)
                kept = match.range.upperBound
            }
            result += bytes[kept...]
            return String(decoding: result, as: UTF8.self)
        }
    }

    /// The names of the secrets in the text, each with the UTF-8 offset at which it begins.
    package func occurrences(in text: String) -> [(name: String, offset: Int)] {
        guard !patterns.isEmpty else { return [] }
        var text = text
        return text.withUTF8 { bytes in ranges(in: bytes).map { ($0.name, $0.range.lowerBound) } }
    }

    private struct Match {
        var range: Range<Int>
        var name: String
        var longest: Int
    }

    /// The places of all secrets, in order, with overlapping ones joined.
    private func ranges(in bytes: UnsafeBufferPointer<UInt8>) -> [Match] {
        var found: [Match] = []
        guard bytes.count >= 4 else { return [] }
        for start in 0...bytes.count - 4 where pairs[Int(bytes[start]) << 8 | Int(bytes[start + 1])] {
            let beginning = bytes[start..<start + 4].reduce(UInt32(0)) { $0 << 8 | UInt32($1) }
            for index in candidates[beginning] ?? [] {
                guard let end = patterns[index].end(in: bytes, from: start) else { continue }
                let length = end - start
                if let last = found.last, start < last.range.upperBound {
                    found[found.count - 1] = Match(
                        range: last.range.lowerBound..<max(last.range.upperBound, end),
                        name: length > last.longest ? patterns[index].name : last.name,
                        longest: max(length, last.longest))
                } else {
                    found.append(Match(range: start..<end, name: patterns[index].name, longest: length))
                }
            }
        }
        return found
    }
}
