/// The sockets that `strace` recorded in a run, and whether anything outside a sandbox opened an IP socket.
///
/// A thread is in a sandbox once it or an ancestor has entered a network other than the host's (`clone`, `unshare`,
/// `setns`). Outside, only Unix sockets and netlink are allowed; netlink asks the kernel and sends nothing. io_uring is
/// forbidden there, because a trace does not show what it opens. Only QEMU's programs may use it, to wait for files.
/// Scripts/wall-trace.sh has the strace options that this needs.
package struct SocketTrace: Sendable {
    /// A forbidden call outside every sandbox.
    package struct ForbiddenCall: Sendable, Hashable, CustomStringConvertible {
        /// The line of the trace.
        package var line: Int
        /// The thread, as the host numbers it.
        package var thread: Int32
        /// The program that it ran.
        package var program: String
        /// The call with its address, as strace prints it.
        package var call: String

        /// Line, process and call.
        package var description: String { "line \(line): \(program) (\(thread)) called \(call)" }
    }

    /// The forbidden calls, in order.
    package let findings: [ForbiddenCall]
    /// How many sockets of any kind were opened outside the sandboxes.
    package let outside: Int
    /// How many sockets were opened inside a sandbox.
    package let behind: Int

    /// Judges a trace.
    ///
    /// - Parameters:
    ///   - trace: The text that `strace -f -y --pidns-translation -o` wrote.
    ///   - host: The host's network as `readlink /proc/self/ns/net` gives it.
    /// - Throws: ``TraceError`` when a line is none of strace's, or nothing was traced: it would prove nothing.
    package init(_ trace: String, host: String) throws {
        let reading = try TraceReading(trace, host: host)
        var findings: [ForbiddenCall] = []
        var outside = 0
        var behind = 0
        for call in reading.calls {
            guard let isHarmless = Self.isHarmless(call) else { continue }
            let isApart = reading.networks.isApart(call.thread, at: call.began)
            if call.name.hasPrefix("socket") { if isApart { behind += 1 } else { outside += 1 } }
            guard !isApart, !isHarmless else { continue }
            let program = reading.program(call.thread, at: call.began)
            if call.name == "io_uring_setup", program.hasPrefix("/usr/bin/qemu-") { continue }
            findings.append(
                ForbiddenCall(
                    line: call.began, thread: call.thread, program: program,
                    call: "\(call.name)(\(call.arguments))"))
        }
        guard outside + behind > 0 else { throw TraceError(line: nil, "no socket was traced at all") }
        self.findings = findings
        self.outside = outside
        self.behind = behind
    }

    /// Whether a call is also allowed outside a sandbox; nil if it has nothing to do with sockets.
    private static func isHarmless(_ call: TracedCall) -> Bool? {
        switch call.name {
        case "socket", "socketpair":
            return ["AF_UNIX", "AF_NETLINK"].contains(call.arguments.prefix { $0 != "," })
        case "connect", "bind":
            guard let named = call.arguments.firstRange(of: "sa_family=") else { return false }
            let family = call.arguments[named.upperBound...].prefix { $0 != "," && $0 != "}" }
            // AF_UNSPEC names no address: it dissolves a connection.
            return ["AF_UNIX", "AF_NETLINK", "AF_UNSPEC"].contains(family)
        case "io_uring_setup": return false
        default: return nil
        }
    }
}

/// Why a trace proves nothing.
package struct TraceError: Error, CustomStringConvertible {
    /// What is wrong, where, and what to do next.
    package let description: String

    init(line: Int?, _ what: String) {
        description =
            "\(line.map { "line \($0) of the trace: " } ?? "the trace: ")\(what), so it proves nothing; "
            + "docs/reference/isolation.md says how to record one"
    }
}
