import DrillManifest
import Foundation

#if canImport(System)
    package import System
#else
    package import SystemPackage
#endif

/// A TCP port on 127.0.0.1, which belongs to this process and so is closed however the process ends.
package final class LoopbackListener: Sendable {
    package static let address = "127.0.0.1"

    package let port: UInt16
    private let descriptor: Int32

    /// Listens on the first of some ports that is free.
    ///
    /// - Throws: ``DrillError`` if none can be had.
    package init(onOneOf ports: ClosedRange<UInt16>) throws {
        var reason = Errno.addressInUse
        for port in ports where reason == .addressInUse {
            do throws(Errno) {
                descriptor = try Self.open(port)
                self.port = port
                return
            } catch {
                reason = error
            }
        }
        throw DrillError(
            "port \(ports.lowerBound) of \(Self.address) cannot be opened", lastSeen: "\(reason)",
            next: "name another, as in 18443:HOST:PORT")
    }

    deinit { close(descriptor) }

    private static func open(_ port: UInt16) throws(Errno) -> Int32 {
        #if canImport(Glibc)
            let descriptor = socket(AF_INET, Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0)
        #else
            let descriptor = socket(AF_INET, SOCK_STREAM, 0)
        #endif
        guard descriptor >= 0 else { throw Errno(rawValue: errno) }
        // Allow reusing the port right after Ctrl-C, and send small writes at once; connections inherit both options.
        var on: Int32 = 1
        setsockopt(descriptor, SOL_SOCKET, SO_REUSEADDR, &on, socklen_t(MemoryLayout<Int32>.size))
        setsockopt(descriptor, Int32(IPPROTO_TCP), TCP_NODELAY, &on, socklen_t(MemoryLayout<Int32>.size))
        var place = sockaddr_in()
        place.sin_family = sa_family_t(AF_INET)
        place.sin_port = port.bigEndian
        place.sin_addr.s_addr = inet_addr(address)
        let bound = withUnsafePointer(to: place) {
            $0.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                bind(descriptor, $0, socklen_t(MemoryLayout<sockaddr_in>.size))
            }
        }
        guard bound == 0, listen(descriptor, SOMAXCONN) == 0 else {
            let reason = Errno(rawValue: errno)
            close(descriptor)
            throw reason
        }
        return descriptor
    }

    /// Waits for the next connection, which the caller must close; cancelling the wait stops the listening.
    ///
    /// - Throws: `CancellationError`, or ``DrillError`` if no more connections can be taken.
    package func next() async throws -> FileDescriptor {
        while true {
            let (connection, reason) = await withTaskCancellationHandler {
                await onOwnThread { [descriptor] in (accept(descriptor, nil, nil), Errno(rawValue: errno)) }
            } onCancel: {
                shutdown(descriptor, Int32(SHUT_RDWR))
            }
            if connection >= 0 { return FileDescriptor(rawValue: connection) }
            try Task.checkCancellation()
            guard reason == .interrupted || reason == .connectionAbort else {
                throw DrillError("port \(port) no longer accepts connections", lastSeen: "\(reason)")
            }
        }
    }
}

/// Runs a call that blocks, which must not hold a thread of the cooperative pool.
func onOwnThread<Value: Sendable>(_ body: @escaping @Sendable () -> Value) async -> Value {
    await withCheckedContinuation { continuation in
        Thread.detachNewThread { continuation.resume(returning: body()) }
    }
}
