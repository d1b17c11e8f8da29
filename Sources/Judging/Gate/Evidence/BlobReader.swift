import Basics
import Foundation

/// Reads the output of `git cat-file --batch='%(objectsize)'` in pieces, so that a large file is never in memory.
///
/// For each blob, git prints the size, a line feed, the content and another line feed.
struct BlobReader {
    struct Blob {
        let sha256: String
        /// Nil if the blob is larger than the reader keeps.
        let content: Data?
    }

    /// The size in bytes of the largest blob whose content is kept.
    let largestKept: Int
    private var header: [UInt8] = []
    /// How many bytes of the current blob are still to come, with its line feed; 0 while a header is read.
    private var remaining = 0
    private var digest = RunningDigest()
    private var content: Data?

    init(largestKept: Int) { self.largestKept = largestKept }

    /// Returns the blobs that end in this piece; nil if git has printed something else than a size.
    mutating func take(_ piece: UnsafeRawBufferPointer) -> [Blob]? {
        var blobs: [Blob] = []
        var offset = 0
        while offset < piece.count {
            if remaining > 1 {
                let count = min(remaining - 1, piece.count - offset)
                let bytes = UnsafeRawBufferPointer(rebasing: piece[offset..<offset + count])
                digest.add(bytes)
                content?.append(bytes.assumingMemoryBound(to: UInt8.self))
                remaining -= count
                offset += count
                continue
            }
            if remaining == 1 {
                blobs.append(Blob(sha256: digest.finish(), content: content))
                remaining = 0
            } else if piece[offset] != UInt8(ascii: "\n") {
                header.append(piece[offset])
            } else {
                guard let size = Int(String(decoding: header, as: UTF8.self)) else { return nil }
                begin(size: size)
            }
            offset += 1
        }
        return blobs
    }

    private mutating func begin(size: Int) {
        header = []
        remaining = size + 1
        digest = RunningDigest()
        content = size <= largestKept ? Data() : nil
    }
}
