import Basics
import Foundation
import Synchronization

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
    /// SHA-256 of each whole line.
    let hashes: [String]

    /// Reads a log.
    ///
    /// - Throws: ``EvidenceError`` with code `noTrail` if there is none.
    init(contentsOf file: URL) throws {
        guard FileManager.default.fileExists(atPath: file.path) else {
            throw EvidenceError(
                .noTrail,
                "there is no \(file.path): no drill has run yet, or this is not an evidence folder")
        }
        let data = try Self.data(of: file)
        let digest = data.sha256
        self = Self.recent.withLock { $0.first { $0.digest == digest }?.reading } ?? ChainReading(data)
        let reading = self
        Self.recent.withLock { $0 = [(digest, reading)] + $0.filter { $0.digest != digest }.prefix(1) }
    }

    /// The last two logs that were read, since `gate --run` reads those of the verdicts and the controls several times.
    private static let recent = Mutex<[(digest: String, reading: ChainReading)]>([])

    private static func data(of file: URL) throws -> Data {
        let (megabytes, mostLines) = EvidenceTrail.largestChain
        do {
            let data = try Files.data(of: file.path, atMost: megabytes)
            // The lines are counted in pieces, since a list of them all could be larger than the file.
            var lines = 0
            for start in stride(from: 0, to: data.count, by: 1 << 20) {
                lines += Self.lines(of: data[start...].prefix(1 << 20)).lines.count
                guard lines <= mostLines else {
                    throw EvidenceError(
                        .unreadable, "\(file.path) has more than the limit of \(mostLines) lines")
                }
            }
            return data
        } catch {
            let advice = TrailRepair(root: file.deletingLastPathComponent()).newChain
            throw EvidenceError(.unreadable, "\(error); \(advice)")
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
        let (ranges, rest) = data.withUnsafeBytes { $0.lines }
        return (ranges, rest)
    }
}
