import Boundary
import DrillManifest
import Foundation
import Machines

/// What the machines of one sandbox find on their network: a resolver and, while something may be downloaded, the proxy.
actor SandboxNetwork: SiteService {
    /// A prefix for squid's command, with which tests give it a network of their own.
    @TaskLocal static var launcher: [String] = []

    private let site: Site
    private(set) var resolver: Resolver?
    private(set) var proxy: DownloadProxy?

    init(at site: Site) { self.site = site }

    /// Has the resolver, if the lab has one, answer for these download hosts too.
    func resolve(_ downloads: [String]) async throws {
        guard site.plan.hasResolver else { return }
        let configuration = Resolver.configuration(for: site.plan, downloads: downloads)
        // Clients may be at work, and would notice a new start.
        guard configuration != resolver?.configuration else { return }
        await resolver?.stop()
        resolver = try await Resolver(
            configuration: configuration, in: site.namespace, log: site.log("resolver"))
    }

    /// Ends the proxy that runs, and starts one with these rules; with nil, nothing can be downloaded.
    @discardableResult
    func allow(_ rules: SquidConfiguration?) async throws -> DownloadProxy? {
        await stop()
        guard let rules else { return nil }
        let folder = "\(site.folder)/downloads"
        // An earlier proxy of this sandbox has left its logs, which would pass for this one's.
        try? FileManager.default.removeItem(atPath: folder)
        try SharedPath("\(site.shared)/downloads.sock").remove()
        try await PublicAuthorities(sandbox: site.folder).collect()
        proxy = try await DownloadProxy(
            configuration: rules.text, relay: site.plan.hasResolver ? .byName(rules.sources) : .proxyPort,
            for: site.namespace, shared: site.shared, folder: folder, launcher: Self.launcher)
        return proxy
    }

    /// Ends the proxy; the resolver needs nothing outside the sandbox, and ends with that.
    func stop() async { await proxy.take()?.stop() }
}

extension Sandbox {
    /// That of a manifest's lab.
    var network: SandboxNetwork {
        get throws {
            guard let network = service as? SandboxNetwork else {
                throw DrillError("\(id) was not built from a manifest")
            }
            return network
        }
    }
}
