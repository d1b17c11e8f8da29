import Boundary
import TestSupport
import Testing

@testable import Operator

/// Of a long output only the beginning and the end are kept, and the bytes between them are counted.
///
/// The size of the pieces in which it arrives makes no difference.
@Suite struct KeptOutputTests {
    @Test(arguments: [1_000, 4_096, 65_537, 500_000])
    func bothEndsAreKept(piece: Int) {
        let all = (0..<200_001).map { UInt8(ascii: "a") + UInt8($0 % 23) }
        var kept = KeptOutput()
        for start in stride(from: 0, to: all.count, by: piece) {
            kept.append(all[start..<min(start + piece, all.count)])
        }
        #expect(kept.excerpt.omitted == 200_001 - 131_072)
        #expect(
            kept.excerpt.text == String(decoding: all.prefix(65_536), as: UTF8.self)
                + "\n[… 68929 bytes left out …]\n" + String(decoding: all.suffix(65_536), as: UTF8.self))
    }

    @Test(arguments: [0, 1, 65_536, 65_537, 131_072])
    func nothingIsLostBelowTheLimit(count: Int) {
        var kept = KeptOutput()
        let all = [UInt8](repeating: UInt8(ascii: "x"), count: count)
        kept.append(all[...])
        #expect(kept.excerpt.omitted == 0)
        #expect(kept.excerpt.text.utf8.count == count)
    }

    private static let known = "QZJ7WQ9ZJW7QQZ9JWZ7Q9JJZW7Q9"
    /// Secrets, each with what is printed before it; they have only characters that the rest of the output lacks.
    private static let secrets = [
        ("", known), ("DB_PASSWORD=", known), ("ghp_", String(repeating: "QZ7", count: 12)),
        ("Authorization: Bearer ", "JQ9ZJQ7ZJ"), ("hvs.", String(repeating: "QJZ7", count: 6)),
        ("-----BEGIN EC PRIVATE KEY-----\n", String(repeating: "QZJ7QZJ9QZJ7QZJ9\n", count: 100)),
    ]

    @Test(arguments: 0..<24)
    func noPartOfASecretIsLeftAtAnyOffsetAndInAnyPieces(seed: Int) throws {
        try KnownSecrets.add(["known": Self.known])
        var dice = Dice(state: UInt64(seed))
        let (name, secret) = Self.secrets[seed % Self.secrets.count]
        let end = name.contains("BEGIN") ? "-----END EC PRIVATE KEY-----\n" : "\"\n"
        let printed = Array((name + secret + end).utf8)
        let size = Int.random(in: 140_000...200_000, using: &dice)
        // Few offsets are near a cut, so three rounds of four put the secret across one.
        let anywhere = Int.random(in: 2000..<size - 2000, using: &dice)
        let places = [KeptOutput.limit, size - KeptOutput.limit, size - KeptOutput.limit, anywhere]
        let offset = places[seed / Self.secrets.count] - Int.random(in: 1..<printed.count, using: &dice)
        let line = dice.pick(["x", "an ordinary line\n"])
        var all = Array(String(repeating: line, count: size / line.count + 1).utf8)
        all.removeLast(all.count - size)
        all.replaceSubrange(offset..<offset + printed.count, with: printed)

        let tap = StreamTap(nonce: "NONCE")
        var rest = all[...]
        while !rest.isEmpty {
            let piece = rest.prefix(dice.pick([1, 7, 100, 4096, 65_537]))
            _ = tap.append(Array(piece))
            rest.removeFirst(piece.count)
        }
        let excerpt = tap.take()
        let cleaned = excerpt.text.withoutSecrets.replacing("[… \(excerpt.omitted) bytes", with: "")
        #expect(!cleaned.utf8.contains(where: "QZJ79".utf8.contains), "\(name) at \(offset) of \(size)")
        #expect(excerpt.omitted <= size - 2 * KeptOutput.limit + 2 * printed.count + 32)
    }

    @Test func marksAreFoundInAnyPieces() {
        let text = Array("one\u{1E}two\u{1E}NONCE:x\u{1E}\u{1E}NONCE:17\u{1E}next".utf8)
        for piece in 1...text.count {
            let tap = StreamTap(nonce: "NONCE")
            var statuses: [Int32] = []
            for start in stride(from: 0, to: text.count, by: piece) {
                if let status = tap.append(Array(text[start..<min(start + piece, text.count)])) {
                    statuses.append(status)
                }
            }
            #expect(statuses == [17])
            #expect(tap.take().text == "one\u{1E}two\u{1E}NONCE:x\u{1E}")
            #expect(tap.take().text == "next")
        }
    }
}
