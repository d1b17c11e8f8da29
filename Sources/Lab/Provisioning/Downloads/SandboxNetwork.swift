import Boundary
package import DrillManifest
import Foundation
import Machines

/// What the machines of one sandbox find on their network: a resolver, its buckets and, while something may be downloaded, the proxy.
package actor SandboxNetwork: SiteService {
    /// A prefix for squid's command, with which tests give it a network of their own.
    @TaskLocal static var launcher: [String] = []

    private let site: Site
    package private(set) var resolver: Resolver?
    private(set) var proxy: DownloadProxy?
    package private(set) var buckets: BucketServer?
    private var names: (downloads: [String], ingress: [String]) = ([], [])

    init(at site: Site) {
        self.site = site
        names.ingress = saved([String].self, at: Self.fileOfIngresses(at: site)) ?? []
    }

    /// A process that borrows the sandbox finds their hosts in this file.
    private static func fileOfIngresses(at site: Site) -> String { "\(site.folder)/ingresses.json" }

    /// Has the resolver answer for these download hosts too.
    func resolve(_ downloads: [String]) async throws {
        names.downloads = downloads
        try await updateResolver()
    }

    /// Makes the resolver point these hosts to the first machine, unless they already resolve to something else.
    func resolve(ingress hosts: [String]) async throws {
        names.ingress = hosts
        try save(hosts, at: Self.fileOfIngresses(at: site))
        try await updateResolver()
    }

    private func updateResolver() async throws {
        var plan = site.plan
        for host in names.ingress where !names.downloads.contains(host) && plan.hosts[host] == nil {
            plan.wildcards[host] = plan.wildcards[host] ?? plan.machines[0].address
        }
        let configuration = Resolver.configuration(for: plan, downloads: names.downloads)
        // Restart only for a changed configuration, because running clients would notice a restart.
        guard configuration != resolver?.configuration else { return }
        await resolver?.stop()
        resolver = try await Resolver(
            configuration: configuration, in: site.namespace, log: site.log("resolver"))
    }

    /// Starts the server for these buckets, if there are any, and has the operator's side trust it.
    package func serve(_ wanted: [ProfileManifest.Bucket]) async throws {
        guard !wanted.isEmpty else { return }
        let authorities = PublicAuthorities(sandbox: site.folder)
        async let collected: Void = authorities.collect()
        let server = try await BucketServer(for: wanted, at: site)
        buckets = server
        try await collected
        try await authorities.include(server.authority, as: "sandbox-buckets")
    }

    /// Ends the proxy that runs, and starts one with these rules; with nil, nothing can be downloaded.
    @discardableResult
    func allow(_ rules: SquidConfiguration?) async throws -> DownloadProxy? {
        await stopProxy()
        guard let rules else { return nil }
        let folder = "\(site.folder)/downloads"
        // Remove the logs of an earlier proxy, which would be mistaken for this one's.
        try? FileManager.default.removeItem(atPath: folder)
        try SharedPath("\(site.shared)/downloads.sock").remove()
        try await PublicAuthorities(sandbox: site.folder).collect()
        proxy = try await DownloadProxy(
            configuration: rules.text, relay: DownloadRelay(sources: rules.sources),
            for: site.namespace, shared: site.shared, folder: folder, launcher: Self.launcher)
        return proxy
    }

    package func stopProxy() async { await proxy.take()?.stop() }

    func stop() async {
        await stopProxy()
        await buckets.take()?.stop()
        await resolver?.stop()
    }
}

extension Sandbox {
    /// The network of a lab that was built from a manifest.
    package var network: SandboxNetwork {
        get throws {
            guard let network = service as? SandboxNetwork else {
                throw DrillError("\(id) was not built from a manifest")
            }
            return network
        }
    }
}
