/// A segment of the database's log: its timeline and its number, as its file's name has them.
///
/// Source: PostgreSQL 15, `XLogFileName` in `xlog_internal.h`, with segments of 1 MB (`initdb --wal-segsize=1`).
struct LogSegment: Hashable, CustomStringConvertible {
    /// The timeline; a restored server begins a new one.
    var timeline: UInt32
    /// Its number from the log's beginning.
    var number: UInt64
    private static let bytes: UInt64 = 1 << 20
    private static let perFile = (UInt64(1) << 32) / bytes

    /// Reads a file's name: 24 hexadecimal digits; nil for anything else.
    init?(name: String) {
        let digits = Array(name)
        guard digits.count == 24, digits.allSatisfy(\.isHexDigit),
            let timeline = UInt32(String(digits[0..<8]), radix: 16),
            let high = UInt64(String(digits[8..<16]), radix: 16),
            let low = UInt64(String(digits[16..<24]), radix: 16), low < Self.perFile
        else { return nil }
        self.timeline = timeline
        number = high * Self.perFile + low
    }

    /// The segment that holds a position such as `0/3012A48`; nil if the text is not a position.
    init?(timeline: UInt32, position: String) {
        let halves = position.split(separator: "/").map { UInt64($0, radix: 16) }
        guard halves.count == 2, let high = halves[0], let low = halves[1] else { return nil }
        self.timeline = timeline
        number = (high << 32 | low) / Self.bytes
    }

    /// The file's name.
    var description: String {
        [UInt64(timeline), number / Self.perFile, number % Self.perFile].map { part in
            let digits = String(part, radix: 16, uppercase: true)
            return String(repeating: "0", count: max(0, 8 - digits.count)) + digits
        }.joined()
    }

    /// The one after it, on the same timeline.
    var next: LogSegment {
        var next = self
        next.number += 1
        return next
    }
}
