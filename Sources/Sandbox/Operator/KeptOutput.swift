/// The output of one stream during one step: its first and last bytes, and how many there were between them.
struct KeptOutput: Sendable {
    /// How many bytes are kept of the beginning, and again of the end.
    static let limit = 65_536

    private var head: [UInt8] = []
    /// A ring buffer of what follows the head: its byte number n is at index n modulo the limit.
    private var ring: [UInt8] = []
    /// How many bytes followed the head.
    private var beyond = 0

    /// How many bytes in the middle were not kept.
    var omitted: Int { max(0, beyond - Self.limit) }

    /// What was kept, as text.
    ///
    /// Bytes that are not UTF-8 become U+FFFD, and a terminal's CR LF becomes LF.
    var text: String {
        let oldest = beyond % Self.limit
        let tail = omitted == 0 ? ring.prefix(beyond) : ring[oldest...] + ring[..<oldest]
        let text =
            omitted == 0
            ? String(decoding: head + tail, as: UTF8.self)
            : String(decoding: head, as: UTF8.self) + "\n[… \(omitted) bytes left out …]\n"
                + String(decoding: tail, as: UTF8.self)
        return text.contains("\r\n") ? text.replacing("\r\n", with: "\n") : text
    }

    mutating func append(_ bytes: ArraySlice<UInt8>) {
        let first = bytes.prefix(Self.limit - head.count)
        if !first.isEmpty { head += first }
        guard first.count < bytes.count else { return }
        if ring.isEmpty { ring = [UInt8](repeating: 0, count: Self.limit) }
        let last = bytes.dropFirst(first.count).suffix(Self.limit)
        beyond += bytes.count - first.count - last.count
        let start = beyond % Self.limit
        put(last.prefix(Self.limit - start), at: start)
        put(last.dropFirst(Self.limit - start), at: 0)
        beyond += last.count
    }

    /// Copies the bytes as one block: in an unoptimised build, a loop would take half a minute for a flood of output.
    private mutating func put(_ bytes: ArraySlice<UInt8>, at start: Int) {
        bytes.withUnsafeBytes { source in
            ring.withUnsafeMutableBytes { $0[start...].copyBytes(from: source) }
        }
    }
}
