import Boundary
package import DrillManifest
package import Machines
import StrictYAML

/// A manifest's `downloads`: the one way out of a sandbox (docs/reference/downloads.md).
package struct Downloads {
    /// What the proxy lets through while the lab is provisioned; nil if the manifest allows no downloads.
    package let configuration: SquidConfiguration?
    /// What the proxy lets through at all other times; nil (the default) if it does not run then.
    let duringDrills: SquidConfiguration?
    private let productionNames: [String]

    /// Reads a manifest's key.
    ///
    /// - Throws: `YAMLError` at a mirror whose address is production's.
    package init(of manifest: ProfileManifest) throws {
        let networks = try manifest.production.networks.map { try $0.string() }
        let production = try ProdAddresses(networks: networks)
        for mirror in manifest.downloads?.mirrors ?? [] where production.finding(in: mirror.host) != nil {
            throw mirror.node.error("`\(mirror.host)` is production's, which no sandbox may reach")
        }
        func rules(_ entry: ProfileManifest.DownloadsEntry) -> SquidConfiguration {
            SquidConfiguration(
                downloads: entry, productionNames: manifest.production.names, productionNetworks: networks)
        }
        configuration = manifest.downloads.map(rules)
        duringDrills = manifest.downloads?.forDrills.map(rules)
        productionNames = manifest.production.names
    }

    /// The download hosts that resolve, even during drills; connections to those that are not allowed then are refused.
    private var names: [String] { (configuration?.sources ?? []).filter { !$0.isAddress }.map(\.host) }

    /// Gives a new sandbox the network that it has during drills.
    package func serve(at site: Site) async throws -> SandboxNetwork {
        let network = SandboxNetwork(at: site)
        try await network.resolve(names)
        try await network.allow(duringDrills)
        return network
    }

    /// Allows all listed downloads until the sandbox ends, or this is called again.
    package func open(in sandbox: Sandbox) async throws {
        try await sandbox.network.resolve(names)
        try await sandbox.network.allow(configuration)
    }

    /// Runs `provision` with downloads allowed, then withdraws them again and keeps only a record for the evidence.
    package func offer(in testbed: Testbed, progress: BringUp, to provision: (Testbed) async throws -> Void)
        async throws
    {
        let sandbox = testbed.sandbox
        let network = try sandbox.network
        try await network.resolve(names)
        let resolver = await network.resolver
        let proxy = try await network.allow(configuration)
        let earlier = resolver?.unknownNames.count ?? 0
        let ownNames = OwnHostNames(in: sandbox)
        let log: @Sendable () async -> AccessLog = { [self] in
            let names = Array(resolver?.unknownNames.dropFirst(earlier) ?? [])
            return self.log(of: proxy, unknownNames: await ownNames.removed(from: names))
        }

        let reporter = RefusalReporter(to: progress, log: log)
        let reporting = Task { await reporter.follow() }
        var failure: (any Error)?
        do {
            if proxy != nil { try await DebianSources.follow(configuration, in: testbed, update: true) }
            try await provision(testbed.with(PublicAuthorities(sandbox: sandbox.folder).add))
        } catch { failure = error }
        let earlyEnd = proxy?.lastWords
        await network.stopProxy()
        // Read the log first: once it is cancelled, the reporting task can no longer ask the machines for their names.
        let seen = await log()
        reporting.cancel()
        await reporting.value

        try Task.checkCancellation()
        if let earlyEnd, sandbox.namespace.isOpen {
            throw DrillError("the download proxy ended too early", lastSeen: earlyEnd, next: "run again")
        }
        if proxy != nil {
            do {
                try await withdraw(from: testbed)
            } catch {
                // Withdraw even after a failure, since the machines may be kept. The first failure is the one to report.
                if failure == nil { throw error }
            }
        }
        if let failure { throw Self.explaining(failure, by: seen.refusals) }
        if proxy != nil { try seen.record.save(in: sandbox) }
    }

    /// Allows the downloads at a site without machines while `work` runs; also returns those that it has not got.
    func offer<Value>(at site: Site, to work: () async throws -> Value) async throws -> (
        Value, missed: [MissedDownload]
    ) {
        let network = SandboxNetwork(at: site)
        try await network.resolve(names)
        let proxy = try await network.allow(configuration)
        let result: Result<Value, any Error>
        do { result = .success(try await work()) } catch { result = .failure(error) }
        await network.stop()
        let seen = await log(of: proxy, unknownNames: network.resolver?.unknownNames ?? [])
        return (try result.get(), seen.missed)
    }

    /// Limits the machines' downloads to what is allowed during drills.
    private func withdraw(from testbed: Testbed) async throws {
        try await testbed.sandbox.network.allow(duringDrills)
        try await DebianSources.follow(duringDrills, in: testbed, update: false)
    }

    /// What a sandbox's resolver, and the proxy that runs now, have refused; the newest come last.
    package func refusals(in sandbox: Sandbox) async -> [String] {
        guard let network = try? sandbox.network else { return [] }
        let names = await OwnHostNames(in: sandbox).removed(from: Array(network.resolver?.unknownNames ?? []))
        return await log(of: network.proxy, unknownNames: names).refusals
    }

    private func log(of proxy: DownloadProxy?, unknownNames: [String]) -> AccessLog {
        let unresolved = unknownNames.map { name in
            let isProduction = productionNames.contains { ProfileManifest.DownloadsEntry.matches($0, name) }
            return (name: name, rule: isProduction ? DownloadRule.productionName : .unlisted)
        }
        return AccessLog(proxy?.log ?? "", unresolved: unresolved)
    }

    /// Adds the last refusals to an error of provisioning, of which they are the likely cause.
    static func explaining(_ error: any Error, by refusals: [String]) -> any Error {
        guard let error = error as? DrillError, !refusals.isEmpty else { return error }
        let refused = refusals.suffix(5).map { "the sandbox \($0)" }
        return DrillError(
            error.what, lastSeen: ([error.lastSeen].compactMap(\.self) + refused).joined(separator: "\n"),
            next: error.next)
    }
}

/// Reports each refusal when it happens, because a play may retry for minutes.
private struct RefusalReporter: Sendable {
    private let progress: BringUp
    private let log: @Sendable () async -> AccessLog

    init(to progress: BringUp, log: @escaping @Sendable () async -> AccessLog) {
        self.progress = progress
        self.log = log
    }

    /// Goes on until its task is cancelled, and then reports what is left.
    func follow() async {
        var reported: Set<String> = []
        var isLast = false
        while !isLast {
            try? await Task.sleep(for: .seconds(1))
            isLast = Task.isCancelled
            for refusal in await log().refusals where reported.insert(refusal).inserted {
                progress.note("  \(refusal)")
            }
        }
    }
}
