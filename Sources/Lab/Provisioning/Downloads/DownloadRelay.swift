import Boundary
import DrillManifest
import Machines

/// The part of the download proxy that runs inside a sandbox, and passes connections on to squid's socket.
struct DownloadRelay: Sendable {
    /// It listens on the ports of these sources, and the resolver points their names here.
    let sources: [ProfileManifest.DownloadsEntry.Source]

    /// The mirrors that are given as IP addresses.
    ///
    /// Machines send traffic for these to their gateway, so the running relay takes both the gateway's address and theirs.
    private var addresses: [String] {
        Set(sources.filter(\.isAddress).map(\.host)).filter {
            !$0.hasPrefix("127.") && !$0.hasPrefix("\(LabPlan.subnet).")
        }.sorted()
    }

    /// Where it listens, as `ADDRESS:PORT`.
    private var listeners: [String] {
        let all = sources.flatMap { source in
            source.ports.map {
                "\(addresses.contains(source.host) ? source.host : LabPlan.operatorAddress):\($0)"
            }
        }
        return Set(
            all + ProfileManifest.DownloadsEntry.defaultPorts.map { "\(LabPlan.operatorAddress):\($0)" }
        ).sorted()
    }

    private var command: [String] {
        let script = #"""
            cd "$(mktemp -d)"
            printf %s "$0" >haproxy.cfg
            printf %s "$1" >tunnel.lua
            exec setpriv --bounding-set=-all,+net_bind_service --inh-caps=-all haproxy -db -f haproxy.cfg
            """#
        let configuration =
            String(decoding: PackageResources.haproxy_cfg, as: UTF8.self)
            + listeners.map { "    bind \($0)\n" }.joined()
        return [
            "sh", "-ec", script, configuration, String(decoding: PackageResources.tunnel_lua, as: UTF8.self),
        ]
    }

    /// Starts the relay and waits until it listens, by which time it holds its lock.
    func start(in namespace: Namespace, log: String) async throws -> NamespaceProcess {
        try HostProgram.haproxy.checkInstalled()
        try await change("replace", in: namespace)
        let relay = try await namespace.start(
            ["flock", "--no-fork", "/sandbox/downloads.lock"] + command, log: log)
        do {
            try await eventually("the download relay listens", within: .seconds(60)) { [listeners] in
                if relay.exit != nil { throw Hopeless(relay.lastWords) }
                let seen = try await namespace.run(["ss", "-Hltn"], deadline: .seconds(30)).text
                guard listeners.allSatisfy({ seen.contains(" \($0) ") }) else {
                    throw NotYet("nothing listens")
                }
            }
        } catch {
            await stop(relay, in: namespace)
            throw error
        }
        return relay
    }

    /// Ends it; this works in a cancelled task too.
    func stop(_ relay: NamespaceProcess, in namespace: Namespace) async {
        await relay.kill()
        // Ignore a failure: if the sandbox has ended, its addresses are gone too.
        await Task { try? await change("delete", in: namespace) }.value
    }

    private func change(_ verb: String, in namespace: Namespace) async throws {
        guard !addresses.isEmpty else { return }
        let commands = (addresses + [LabPlan.gateway]).map { "address \(verb) \($0)/32 dev br0\n" }.joined()
        let result = try await namespace.run(
            ["ip", "-batch", "-"], input: Array(commands.utf8), deadline: .seconds(30))
        guard result.succeeded else {
            throw DrillError(
                "the mirrors' addresses could not be added to the sandbox's network",
                lastSeen: result.lastWords)
        }
    }
}

extension ProfileManifest.DownloadsEntry.Source {
    /// Whether the host is an IP address instead of a name.
    var isAddress: Bool { host.isAddress }
}
