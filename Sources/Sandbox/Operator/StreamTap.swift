import Synchronization

#if canImport(Darwin)
    import Darwin
#else
    import Glibc
#endif

/// One stream of the operator's shell, cut into steps at the marks that the driver prints.
///
/// A mark is `RS nonce ":" status RS` (RS is byte 0x1E), with a random nonce that no program prints by chance. It needs
/// no newline before it, so output that ends without one is kept byte for byte.
final class StreamTap: Sendable {
    private struct State {
        var pending: [UInt8] = []
        var kept = KeptOutput()
        var finished: KeptOutput?
    }

    private static let separator: UInt8 = 0x1E
    private static let longestStatus = 4
    private let opening: [UInt8]
    private let state = Mutex(State())

    init(nonce: String) {
        opening = [Self.separator] + nonce.utf8 + [UInt8(ascii: ":")]
    }

    /// Adds bytes read from the stream; returns the step's exit status if they complete its mark.
    func append(_ bytes: [UInt8]) -> Int32? {
        state.withLock { state in
            var rest = state.pending.isEmpty ? bytes[...] : (state.pending + bytes)[...]
            var status: Int32?
            state.pending = []
            while let start = Self.separator(in: rest) {
                state.kept.append(rest[..<start])
                rest = rest[start...]
                switch mark(in: rest) {
                case .complete(let exit, let end):
                    status = exit
                    state.finished = state.kept
                    state.kept = KeptOutput()
                    rest = rest[end...]
                case .partial:
                    state.pending = Array(rest)
                    return status
                case .none:
                    state.kept.append(rest.prefix(1))
                    rest = rest.dropFirst()
                }
            }
            state.kept.append(rest)
            return status
        }
    }

    /// What the running step has printed so far.
    var text: String { state.withLock(\.kept).excerpt.text }

    /// The finished step's output, or everything that came if the stream ended without a mark.
    func take() -> KeptOutput.Excerpt {
        let kept = state.withLock { state in
            if let finished = state.finished {
                state.finished = nil
                return finished
            }
            var kept = state.kept
            kept.append(state.pending[...])
            state.kept = KeptOutput()
            state.pending = []
            return kept
        }
        return kept.excerpt
    }

    /// Uses memchr: a step may print 100 MB, for which an unoptimised loop in Swift would take half a minute.
    private static func separator(in bytes: ArraySlice<UInt8>) -> Int? {
        bytes.withUnsafeBytes { buffer in
            guard let base = buffer.baseAddress, let found = memchr(base, Int32(separator), buffer.count)
            else { return nil }
            return bytes.startIndex + base.distance(to: found)
        }
    }

    private enum Mark {
        case complete(status: Int32, end: Int)
        case partial
        case none
    }

    private func mark(in bytes: ArraySlice<UInt8>) -> Mark {
        guard bytes.count >= opening.count else { return opening.starts(with: bytes) ? .partial : .none }
        guard bytes.starts(with: opening) else { return .none }
        let status = bytes.dropFirst(opening.count).prefix(Self.longestStatus)
        guard let end = status.firstIndex(of: Self.separator) else {
            return status.count < Self.longestStatus ? .partial : .none
        }
        guard let exit = Int32(String(decoding: status[..<end], as: UTF8.self)) else { return .none }
        return .complete(status: exit, end: end + 1)
    }
}
