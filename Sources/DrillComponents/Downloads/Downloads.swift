import Boundary
import DrillEngine
import DrillManifest
import Foundation
import Machines
import StrictYAML
import Synchronization

/// A manifest's `downloads`: the one way out of a sandbox, which exists only while it is provisioned (docs/downloads.md).
struct Downloads {
    /// What the proxy lets through; nil if the manifest allows no downloads.
    let configuration: SquidConfiguration?

    /// Reads a manifest's key.
    ///
    /// - Throws: `YAMLError` at a mirror whose address is production's.
    init(of manifest: ProfileManifest) throws {
        let networks = try manifest.production.networks.map { try $0.string() }
        let production = try ProdAddresses(networks: networks)
        for mirror in manifest.downloads?.mirrors ?? [] where production.finding(in: mirror.host) != nil {
            throw mirror.node.error("`\(mirror.host)` is production's, which no sandbox may reach")
        }
        configuration = manifest.downloads.map {
            SquidConfiguration(
                downloads: $0, productionNames: manifest.production.names, productionNetworks: networks)
        }
    }

    /// Runs `provision` with a testbed that can download, and leaves nothing of that but a record for the evidence.
    ///
    /// If the manifest allows no downloads, `provision` gets the testbed as it is.
    func offer(in testbed: Testbed, progress: BringUp, to provision: (Testbed) async throws -> Void)
        async throws
    {
        guard let configuration else { return try await provision(testbed) }
        let sandbox = testbed.sandbox
        let settings = ProxySettings(
            plan: sandbox.plan, sources: configuration.downloads.hosts + configuration.downloads.mirrors)
        let folder = "\(sandbox.folder)/downloads"
        // An earlier proxy of this sandbox has left its logs, which would pass for this one's.
        try? FileManager.default.removeItem(atPath: folder)
        try SharedPath("\(sandbox.shared)/downloads.sock").remove()
        let proxy = try await DownloadProxy(
            configuration: configuration.text, for: sandbox.namespace, shared: sandbox.shared,
            folder: "\(folder)/proxy")
        let reporting = Task { await Self.reportRefusals(of: proxy, to: progress) }
        var failure: (any Error)?
        do {
            try await provision(settings.apply(to: testbed, folder: "\(folder)/authorities"))
        } catch { failure = error }
        let earlyEnd = proxy.lastWords
        await proxy.stop()
        await reporting.value

        try Task.checkCancellation()
        if let earlyEnd, sandbox.namespace.isOpen {
            throw DrillError("the download proxy ended too early", lastSeen: earlyEnd, next: "run again")
        }
        let log = proxy.log
        if let failure {
            // The machines may be kept. The failure says more than why they could not be reached.
            _ = try? await settings.remove(from: testbed)
            throw Self.explaining(failure, by: log.refusals)
        }
        for file in try await settings.remove(from: testbed) {
            progress.note("  \(file) still names the download proxy, which is gone from now on")
        }
        try log.record.save(in: sandbox)
    }

    /// Reports each refusal when it happens, because a play may retry for minutes; returns when the proxy has ended.
    private static func reportRefusals(of proxy: DownloadProxy, to progress: BringUp) async {
        let reported = Mutex(0)
        _ = try? await eventually("the proxy ends", within: .seconds(86_400), every: .milliseconds(500)) {
            () -> Bool? in
            let hasEnded = proxy.lastWords != nil
            let refusals = proxy.log.refusals
            for refusal in refusals.dropFirst(reported.withLock { $0 }) { progress.note("  \(refusal)") }
            reported.withLock { $0 = refusals.count }
            return hasEnded ? true : nil
        }
    }

    /// Adds the last refusals to an error of provisioning, of which they are the likely cause.
    static func explaining(_ error: any Error, by refusals: [String]) -> any Error {
        guard let error = error as? DrillError, !refusals.isEmpty else { return error }
        let refused = refusals.suffix(5).map { "the proxy \($0)" }
        return DrillError(
            error.what, lastSeen: ([error.lastSeen].compactMap(\.self) + refused).joined(separator: "\n"),
            next: error.next)
    }
}
