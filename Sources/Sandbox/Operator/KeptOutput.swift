import Basics
import Foundation

/// The output of one stream during one step: its first and last bytes, and how many there were between them.
struct KeptOutput: Sendable {
    /// What is shown of an output.
    struct Excerpt: Sendable {
        /// Bytes that are not UTF-8 have become U+FFFD, and a terminal's CR LF has become LF.
        let text: String
        /// How many bytes in the middle are left out.
        let omitted: Int
    }

    /// How many bytes are shown of the beginning, and again of the end.
    static let limit = 65_536
    /// How many bytes are kept beyond each cut, to recognise a secret that lies across it.
    private static let margin = 16_384

    private var head: [UInt8] = []
    private var tail: [UInt8] = []
    private var count = 0

    mutating func append(_ bytes: ArraySlice<UInt8>) {
        let size = Self.limit + Self.margin
        count += bytes.count
        head += bytes.prefix(size - head.count)
        tail += bytes.suffix(size)
        if tail.count > 2 * size { tail = Array(tail.suffix(size)) }
    }

    /// The whole output, or its two ends; no cut divides a secret, since its rest would not be recognised.
    ///
    /// The text itself is not cleaned here, because the step is judged by it.
    var excerpt: Excerpt {
        guard count > 2 * Self.limit else {
            return Excerpt(text: Self.text(head[...] + tail.suffix(count - head.count)), omitted: 0)
        }
        let beginning = Self.cleaned(head[...])
        let end = Self.cleaned(tail.suffix(Self.limit + Self.margin))
        // A cut is harmless if the cleaning gives the same with it as without it.
        let lengths = ([0] + (5...14).map { 1 << $0 }).map { Self.limit - $0 }
        let first = lengths.first { beginning.hasPrefix(Self.cleaned(head.prefix($0))) } ?? 0
        let last = lengths.first { end.hasSuffix(Self.cleaned(tail.suffix($0))) } ?? 0
        let omitted = count - first - last
        return Excerpt(
            text: Self.text(head.prefix(first)) + "\n[… \(omitted) bytes left out …]\n"
                + Self.text(tail.suffix(last)), omitted: omitted)
    }

    private static func text(_ bytes: ArraySlice<UInt8>) -> String {
        let text = String(decoding: bytes, as: UTF8.self)
        return text.contains("\r\n") ? text.replacing("\r\n", with: "\n") : text
    }

    /// Leaves out a character that a cut has broken, at either end.
    private static func cleaned(_ bytes: ArraySlice<UInt8>) -> String {
        String(decoding: bytes, as: UTF8.self).trimmingCharacters(in: ["\u{FFFD}"]).withoutSecrets
    }
}
