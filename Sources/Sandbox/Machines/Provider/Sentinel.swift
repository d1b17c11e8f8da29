/// Two marks on a machine's disk, by which a power cut can be told from the mere end of a process.
///
/// A program has flushed the first mark; the second is only in the disk's volatile cache. After a power cut the first
/// must be on the disk, as POSIX `fsync` promises, and the second must not (SNIA, "Solid State Storage Performance
/// Test", calls such a cache volatile).
public enum Sentinel {
    /// The byte that fills the flushed mark, and the one that fills the unflushed mark.
    package static let flushedByte: UInt8 = 0xA1
    package static let unflushedByte: UInt8 = 0xB2
    /// The length of each mark in bytes: one block.
    package static let length = 4096

    /// What was found of the two marks on the disk of a machine that is off.
    public struct Reading: Sendable, CustomStringConvertible {
        /// Whether the flushed mark is there.
        package let keptFlushed: Bool
        /// Whether the unflushed mark is gone.
        package let lostUnflushed: Bool

        /// How many of the other unflushed blocks were kept, and how many there were; nil for a power cut without a seed.
        package var scattered: (kept: Int, of: Int)?

        package init(keptFlushed: Bool, lostUnflushed: Bool) {
            self.keptFlushed = keptFlushed
            self.lostUnflushed = lostUnflushed
        }

        /// Whether it was a power cut, on a disk that does not lie about flushes.
        public var isOfAPowerCut: Bool { keptFlushed && lostUnflushed }

        /// The reading in words.
        public var description: String {
            "flushed write \(keptFlushed ? "kept" : "lost"), unflushed write \(lostUnflushed ? "lost" : "kept")"
                + (scattered.map { ", \($0.kept) of \($0.of) other unflushed blocks kept" } ?? "")
        }
    }
}
