import Foundation

/// A whole log, parsed and checked: each line, and that each entry follows the one before.
struct ChainReading: Sendable {
    /// The entry of each line; nil for a line that is not a valid entry.
    let entries: [ChainEntry?]
    /// The key that signed each entry; nil if it is unsigned.
    let signers: [PublicKey?]
    /// SHA-256 of the last whole line; nil when there is none.
    let lastSHA256: String?
    /// Bytes after the last whole line.
    let tornBytes: Int
    /// What is wrong, in the order of the lines.
    let problems: [TrailProblem]
    private let hashes: [String]

    /// Reads a log.
    ///
    /// - Throws: ``EvidenceError`` with code `noTrail` if there is none.
    init(contentsOf file: URL) throws {
        do {
            self.init(try Data(contentsOf: file, options: .alwaysMapped))
        } catch CocoaError.fileReadNoSuchFile, CocoaError.fileNoSuchFile {
            throw EvidenceError(
                .noTrail,
                "there is no \(file.path): no drill has run yet, or this is not an evidence folder")
        } catch {
            throw EvidenceError(.unreadable, "cannot read \(file.path): \(error.localizedDescription)")
        }
    }

    /// Parses a log's bytes, in parallel on all processors.
    init(_ data: Data) {
        let data = data.startIndex == 0 ? data : Data(data)
        let (lines, torn) = Self.lines(of: data)
        let read = Processors.map(lines.count) { place in
            let line = data.subdata(in: lines[place])
            let entry = ChainEntry.read(line)
            return (entry: entry, sha256: (try? entry.get().sha256) ?? line.sha256)
        }
        let checked = ChainSigners(of: read.map { try? $0.entry.get() }).check()
        let trail = read.lazy.compactMap { try? $0.entry.get().link.trail }.first
        var problems: [TrailProblem] = []
        var entries: [ChainEntry?] = []
        var signers: [PublicKey?] = []
        for (place, (line, signer)) in zip(read, checked).enumerated() {
            do throws(ChainEntry.Problem) {
                let entry = try line.entry.get()
                signers.append(try signer.get())
                entries.append(entry)
                let previous = place == 0 ? nil : read[place - 1].sha256
                if let words = Self.misplaced(entry.link, index: place, after: previous, trail: trail) {
                    problems.append(TrailProblem(line: place + 1, words))
                }
            } catch {
                problems.append(TrailProblem(line: place + 1, "this line \(error.words)"))
                entries.append(nil)
                signers.append(nil)
            }
        }
        self.entries = entries
        self.signers = signers
        self.problems = problems
        hashes = read.map(\.sha256)
        lastSHA256 = hashes.last
        tornBytes = torn
    }

    /// SHA-256 of the line at a place, counted from 0.
    func sha256(at index: Int) -> String { hashes[index] }

    /// Why an entry is in the wrong place; nil if it is in the right one.
    private static func misplaced(_ link: ChainLink, index: Int, after previous: String?, trail: String?)
        -> String?
    {
        if link.trail != trail { return "this entry belongs to another evidence chain, \(link.trail)" }
        if link.index != index {
            return "this is entry \(link.index) of its chain, but entry \(index) was expected here: entries "
                + "were removed, repeated or moved"
        }
        if link.previous != previous {
            return "this entry does not match the hash of the previous line: that line was changed"
        }
        return nil
    }

    /// The byte ranges of the whole lines without their line feeds, and the number of bytes after the last one.
    static func lines(of data: Data) -> (lines: [Range<Int>], torn: Int) {
        data.withUnsafeBytes { bytes in
            var lines: [Range<Int>] = []
            var start = 0
            while start < bytes.count, let base = bytes.baseAddress,
                let end = memchr(base + start, Int32(UInt8(ascii: "\n")), bytes.count - start)
            {
                lines.append(start..<base.distance(to: UnsafeRawPointer(end)))
                start = lines[lines.count - 1].upperBound + 1
            }
            return (lines, bytes.count - start)
        }
    }
}
