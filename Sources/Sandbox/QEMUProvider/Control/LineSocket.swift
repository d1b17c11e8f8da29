import Foundation

/// One end of a Unix socket that carries lines.
///
/// It reads on a thread of its own and writes on a queue of its own, so no call blocks its caller.
final class LineSocket: Sendable {
    /// A system call has failed.
    struct Failure: Error, CustomStringConvertible {
        var code = errno
        var description: String { String(cString: strerror(code)) }
    }

    /// The longest accepted line, in bytes; without a limit, root in a guest could send an endless one.
    ///
    /// The longest legitimate line has 43 MiB: two outputs of 16 MiB each, in Base64.
    static let longestLine = 64 << 20

    #if canImport(Glibc)
        private static let stream = Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue)
    #else
        private static let stream = SOCK_STREAM
    #endif

    private let descriptor: Int32
    private let writing = DispatchQueue(label: "line socket")

    /// Takes over a connected socket.
    init(_ descriptor: Int32) { self.descriptor = descriptor }

    /// Connects; fails with EAGAIN if the server has no room for another client.
    convenience init(connectingTo path: String) throws {
        self.init(
            try Self.open(path) { descriptor, address, size in
                guard fcntl(descriptor, F_SETFL, O_NONBLOCK) == 0, connect(descriptor, address, size) == 0
                else { return -1 }
                return fcntl(descriptor, F_SETFL, 0)
            })
    }

    /// The reader and each pending write retain this object, so none of them can use a closed or reused descriptor.
    deinit { Foundation.close(descriptor) }

    /// A new socket, which `attach` has connected or bound to a path.
    static func open(_ path: String, _ attach: (Int32, UnsafePointer<sockaddr>, socklen_t) -> Int32) throws
        -> Int32
    {
        var address = sockaddr_un()
        guard path.utf8.count < MemoryLayout.size(ofValue: address.sun_path) else {
            throw Failure(code: ENAMETOOLONG)
        }
        address.sun_family = sa_family_t(AF_UNIX)
        withUnsafeMutableBytes(of: &address.sun_path) { $0.copyBytes(from: path.utf8) }
        let descriptor = socket(AF_UNIX, stream, 0)
        guard descriptor >= 0 else { throw Failure() }
        let status = withUnsafePointer(to: address) {
            $0.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                attach(descriptor, $0, socklen_t(MemoryLayout<sockaddr_un>.size))
            }
        }
        guard status != 0 else { return descriptor }
        defer { Foundation.close(descriptor) }
        throw Failure()
    }

    /// Calls `line` for each line that arrives, without its newline, and finally `ended` with the reason for the end.
    func receive(_ line: @escaping @Sendable (Data) -> Void, ended: @escaping @Sendable (String) -> Void) {
        Thread.detachNewThread { [self] in
            ended(readLines(line))
            close()
        }
    }

    /// Sends bytes after those of earlier calls; if that fails, the connection ends.
    func send(_ bytes: [UInt8]) {
        writing.async { [self] in
            var rest = bytes[...]
            while !rest.isEmpty {
                let sent = rest.withUnsafeBytes {
                    Foundation.send(descriptor, $0.baseAddress, $0.count, Int32(MSG_NOSIGNAL))
                }
                guard sent >= 0 || errno == EINTR else { return close() }
                rest = rest.dropFirst(max(0, sent))
            }
        }
    }

    /// Ends the connection, and with it a read or a write that waits.
    func close() { shutdown(descriptor, Int32(SHUT_RDWR)) }

    private func readLines(_ deliver: (Data) -> Void) -> String {
        let chunk = UnsafeMutableRawBufferPointer.allocate(byteCount: 1 << 16, alignment: 1)
        defer { chunk.deallocate() }
        var line = Data()
        while line.count <= Self.longestLine, var next = chunk.baseAddress {
            let count = read(descriptor, next, chunk.count)
            if count < 0, errno == EINTR { continue }
            guard count > 0 else {
                return count == 0 ? "the other side closed the connection" : "\(Failure())"
            }
            let end = next + count
            while let newline = memchr(next, 0x0A, end - next) {
                deliver(line + Data(bytes: next, count: newline - next))
                line = Data()
                next = newline + 1
            }
            line.append(Data(bytes: next, count: end - next))
        }
        return "the other side sent a line of more than \(Self.longestLine >> 20) MiB"
    }
}
