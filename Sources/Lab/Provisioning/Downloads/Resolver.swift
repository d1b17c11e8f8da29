import Boundary
import Foundation
import Machines

/// A dnsmasq inside a sandbox, which answers only for the lab's names and the download hosts, and has no upstream server.
package struct Resolver: Sendable {
    let configuration: String
    private let process: NamespaceProcess
    private let log: String

    /// Names that programs try by themselves, and that nobody would list.
    private static let uninteresting = [".arpa", ".local", ".localdomain", ".svc", ".invalid"]

    /// dnsmasq's configuration for a lab; the names in `downloads` resolve to the sandbox's own address.
    static func configuration(for plan: LabPlan, downloads: [String]) -> String {
        var lines = [
            "keep-in-foreground", "user=", "group=", "pid-file=", "log-queries", "log-facility=-",
            "bind-interfaces",
            "listen-address=127.0.0.1,\(LabPlan.operatorAddress)", "no-hosts", "no-resolv", "local=/#/",
        ]
        // Machines come first, because a reverse lookup returns the first name of an address.
        let names = plan.machines.map { ($0.name, $0.address) } + plan.names.sorted(by: <)
        lines += names.map { "host-record=\($0),\($1)" }
        // dnsmasq has a wildcard only at the beginning, so more names may resolve than the proxy then lets through.
        let domains = downloads.map { name in
            name.lastIndex(of: "*").map {
                $0 == name.index(before: name.endIndex) ? "#" : String(name[$0...])
            } ?? name
        }
        let wide = Dictionary(
            domains.map { ($0, LabPlan.operatorAddress) } + plan.wildcards.map { ($0.lowercased(), $1) }
        ) { $1 }
        // Without `local`, an AAAA query would get "no such name", and musl would then give up on the name.
        lines += wide.sorted(by: <).flatMap { ["address=/\($0)/\($1)", "local=/\($0)/"] }
        return lines.joined(separator: "\n")
    }

    /// Starts it, and waits until it answers.
    init(configuration: String, in namespace: Namespace, log: String) async throws {
        try HostProgram.dnsmasq.checkInstalled()
        try? FileManager.default.removeItem(atPath: log)
        let script = String(decoding: PackageResources.resolver_sh, as: UTF8.self)
        let process = try await namespace.start(["bash", "-c", script, "resolver", configuration], log: log)
        self.configuration = configuration
        self.process = process
        self.log = log
        do {
            try await eventually(
                "the sandbox's resolver answers", within: .seconds(60), every: .milliseconds(10)
            ) {
                if process.exit != nil { throw Hopeless(process.lastWords) }
                guard HostFiles.text(log)?.contains(": started, ") == true else {
                    throw NotYet("dnsmasq is starting")
                }
            }
        } catch {
            await stop()
            throw error
        }
    }

    /// The names for which it had no answer, in the order in which they were asked for; a name may come again.
    package var unknownNames: [String] {
        // The last line may still be being written.
        (HostFiles.text(log) ?? "").split(separator: "\n", omittingEmptySubsequences: false).dropLast()
            .filter { $0.hasPrefix("unknown ") }.map { String($0.dropFirst("unknown ".count)) }
            .filter { $0.contains(".") && $0 != "." && !Self.uninteresting.contains(where: $0.hasSuffix) }
    }

    func stop() async { await process.kill() }
}
