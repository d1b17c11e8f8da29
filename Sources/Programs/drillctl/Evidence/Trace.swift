import ArgumentParser
import Boundary
import Foundation

/// Checks a recorded trace for IP sockets that were opened outside every sandbox.
struct Trace: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Check in a trace that nothing outside a sandbox opened an IP socket.",
        discussion: """
            Reads a trace of strace; docs/reference/isolation.md says how to record one. A process is inside a sandbox once it, or \
            the process that started it, has entered a network other than the host's. All others may use \
            only Unix sockets and netlink, which do not leave the host. Any other socket that they open, \
            connect or bind is listed with its line, process and call. Any use of io_uring is listed too, \
            because a trace cannot show its sockets.

            Exits 0 when nothing is listed, 1 when something is, 2 when the trace proves nothing.

            Example:
              $ drillctl trace ../trace.txt
            """)

    @Argument(help: "The trace.") var file: String
    @Option(
        help: ArgumentHelp(
            "The host's network namespace. By default that of this command.", valueName: "net:[N]"))
    var host: String?

    func run() throws {
        guard let data = FileManager.default.contents(atPath: file) else {
            throw DrillError(
                "\(file) cannot be read", next: "docs/reference/isolation.md says how to record one")
        }
        let own = try host ?? FileManager.default.destinationOfSymbolicLink(atPath: "/proc/self/ns/net")
        let trace = try SocketTrace(String(decoding: data, as: UTF8.self), host: own)
        for finding in trace.findings { answer(finding.description) }
        answer(
            "\(trace.outside) sockets outside the sandboxes, \(trace.behind) inside: "
                + "\(trace.findings.count) IP calls outside")
        if !trace.findings.isEmpty { throw ExitStatus.no }
    }
}
