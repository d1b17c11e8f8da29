import ArgumentParser
import Boundary
import DrillEngine
import DrillLab
import Forward
import Foundation
import Machines
import Provisioning

#if canImport(System)
    import System
#else
    import SystemPackage
#endif

/// Offers ports of the lab on this host's loopback.
struct ForwardCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "forward",
        abstract: "Forward the lab's web pages to this host's browser.",
        discussion: """
            Listens on 127.0.0.1 until Ctrl-C or the end of the lab, and prints the command for a browser \
            that opens only the lab. It keeps working after `drillctl restore`. Connections are inbound only: the \
            sandbox still cannot connect out.

            In a GitOps project it finds the Ingress hosts, and writes a separate kubeconfig for your \
            kubectl and k9s. It never touches ~/.kube.

            Examples:
              $ drillctl forward
              $ drillctl forward erp.lab.test:443 9443:gitea.lab.test:443
            """)

    @OptionGroup var choice: SandboxChoice
    @Argument(
        help: ArgumentHelp(
            "A machine of the lab by name or alias, and its port. By default the manifest's operator.forward.",
            valueName: "[local:]host:port"))
    var targets: [String] = []

    func validate() throws { _ = try targets.map(ForwardTarget.init(parsing:)) }

    func run() async throws {
        let runs = try RunFolders.open()
        let (entry, way) = try SandboxRoll(runs: runs).enter(choice.sandbox)
        let lab = ForwardedSandbox(entry, in: runs)
        let targets = try (targets.isEmpty ? lab.listedTargets() : targets).map(ForwardTarget.init(parsing:))
        for target in targets { _ = try target.address(among: way.machines) }
        // Ports that were asked for come first, so that no other target happens to take one.
        let ports = try targets.sorted { $0.localPort != nil && $1.localPort == nil }.map {
            (target: $0, listener: try LoopbackListener(onOneOf: $0.localPorts))
        }
        try await Interrupt.guarding("the forward", leftovers: "its ports are closed") {
            var offers: [ForwardNotice.Offer] = []
            for (target, listener) in ports {
                offers.append(
                    .init(
                        target: target, localPort: listener.port, scheme: await Self.scheme(of: target, way)))
            }
            var notice = ForwardNotice(sandbox: entry.id, offers: offers, authority: lab.authority)
            if lab.isGitOps { try await notice.add(ForwardedCluster(through: way), writingTo: runs.root) }
            defer { if let file = notice.kubeconfig { try? FileManager.default.removeItem(atPath: file) } }
            answer(notice.text)
            try await withThrowingTaskGroup(of: Void.self) { group in
                for (target, listener) in ports {
                    group.addTask { try await Self.serve(target, of: lab, on: listener) }
                }
                group.addTask { try await lab.waitUntilGone() }
                try await group.next()
                group.cancelAll()
            }
        }
        tell("the lab is gone, so its ports are closed")
    }

    private static func serve(
        _ target: ForwardTarget, of lab: ForwardedSandbox, on listener: LoopbackListener
    )
        async throws
    {
        try await withThrowingDiscardingTaskGroup { group in
            while true {
                let client = try await listener.next()
                group.addTask {
                    defer { try? client.close() }
                    do {
                        guard let way = lab.current?.wayIn else { throw DrillError("the lab is not up") }
                        try await Relay(
                            way: way, address: target.address(among: way.machines), port: target.port
                        )
                        .carry(client)
                    } catch {
                        if !Task.isCancelled { tell("\(target): \(error)") }
                    }
                }
            }
        }
    }

    /// A target's URL scheme, or nil if it is no web server; ports other than 80 and 443 are probed with curl.
    private static func scheme(of target: ForwardTarget, _ way: WayIn) async -> String? {
        if let known = [443: "https", 80: "http"][target.port] { return known }
        for scheme in ["https", "http"] {
            let curl = [
                "curl", "--silent", "--insecure", "--head", "--max-time", "2", "\(scheme)://\(target)/",
            ]
            let result = try? await HostCommand.run(way.command(curl, terminal: nil), deadline: .seconds(10))
            if result?.succeeded == true { return scheme }
        }
        return nil
    }
}
