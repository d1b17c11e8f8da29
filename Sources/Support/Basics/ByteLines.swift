import Foundation

extension UnsafeRawBufferPointer {
    /// The whole lines without their line feeds, and the number of bytes after the last one.
    ///
    /// `split` would take many times as long, since it compares each byte in generic code.
    package var lines: (ranges: [Range<Int>], rest: Int) {
        var ranges: [Range<Int>] = []
        var start = 0
        while start < count, let base = baseAddress,
            let found = memchr(base + start, Int32(UInt8(ascii: "\n")), count - start)
        {
            let end = base.distance(to: UnsafeRawPointer(found))
            ranges.append(start..<end)
            start = end + 1
        }
        return (ranges, count - start)
    }
}
