import Boundary
import DrillManifest
import Foundation
import Testing

@testable import DrillLab
@testable import FaultsAndProbes
@testable import Provisioning

/// The download proxy on a stand-in for the host, and a sandbox that speaks to squid's socket without the relay's help.
struct ProxyArena {
    let proxy: DownloadProxy
    let sandbox: Namespace
    let world: OutsideWorld

    private static let address = "10.77.0.254:3128"

    /// Calls `body` with a new arena.
    ///
    /// - Parameter omitted: A word of the lines of `http_access` that are left out of squid's configuration.
    static func with(omitting omitted: String? = nil, _ body: (ProxyArena) async throws -> Void) async throws
    {
        let fixture = try ProfileFixture()
        defer { withExtendedLifetime(fixture) {} }
        let profile = try fixture.load(
            replacing: "production: {networks: [203.0.113.0/24]}", with: OutsideWorld.manifest)
        let configuration = try #require(Downloads(of: profile.manifest).configuration).text(
            omitting: omitted)
        let folder = fixture.folder.resolvingSymlinksInPath().path
        let shared = "\(folder)/shared"
        try HostFiles.makePrivateFolder(shared)
        try await OutsideWorld.with(in: fixture) { world in
            let sandbox = try await Namespace.open(
                NamespaceLayout(
                    id: "s-down", mounts: [Mount(source: shared, target: "/sandbox", writable: true)],
                    startup: "ip link set lo up; ip address add 10.77.0.254 dev lo",
                    statusFolder: "\(folder)/status"
                ))
            let proxy = try await DownloadProxy(
                configuration: configuration, relay: DownloadRelay(sources: []), for: sandbox, shared: shared,
                folder: "\(folder)/proxy", launcher: world.onHost)
            var failure: (any Error)?
            do {
                try await forwardPort(in: sandbox)
                try await body(ProxyArena(proxy: proxy, sandbox: sandbox, world: world))
            } catch { failure = error }
            await proxy.stop()
            await sandbox.close()
            if let failure { throw failure }
        }
    }

    private static func forwardPort(in sandbox: Namespace) async throws {
        let socat = [
            "socat", "TCP4-LISTEN:3128,bind=10.77.0.254,fork", "UNIX-CONNECT:/sandbox/downloads.sock",
        ]
        _ = try await sandbox.start(socat, log: "/dev/null")
        try await eventually("socat listens", within: .seconds(60)) {
            try await sandbox.run(["ss", "-Hltn"], deadline: .seconds(30)).text.contains(address) ? true : nil
        }
    }

    /// What squid has logged.
    var record: DownloadRecord { AccessLog(proxy.log).record }

    /// Asks for a URL from the sandbox, plainly or through a tunnel as for HTTPS; the sink answers with the request.
    @discardableResult
    func get(_ url: String, tunnelled: Bool = false) async throws -> String {
        let curl = ["curl", "--silent", "--globoff", "--proxy", Self.address, url]
        return try await sandbox.run(curl + (tunnelled ? ["--proxytunnel"] : []), deadline: .seconds(60)).text
    }
}

extension SquidConfiguration {
    /// The file without the lines of `http_access` that have this word.
    func text(omitting word: String?) -> String {
        text.split(separator: "\n").filter { line in
            !(line.hasPrefix("http_access") && line.split(separator: " ").contains { $0 == word ?? "" })
        }.joined(separator: "\n") + "\n"
    }
}
