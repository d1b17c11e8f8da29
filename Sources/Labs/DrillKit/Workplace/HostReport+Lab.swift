public import Machines
import ManifestRuntime

extension HostReport {
    /// Checks this host for one profile on one provider; it opens a namespace for a moment and changes nothing.
    public static func check(for environment: DrillEnvironment) async -> HostReport {
        guard let profile = environment.manifestProfile else {
            return await look(cache: environment.cache, runs: environment.runs)
        }
        return await check(for: profile, in: environment)
    }

    /// Checks this host for profile `lab`; it opens a namespace for a moment and changes nothing.
    public static func look(cache: Cache, runs: RunFolders) async -> HostReport {
        // Outside a project, nothing needs the tools.
        let tools = (try? Checkout()).map { checkout in
            (try? checkout.tools(in: cache)).map { HostCheck.good("bao, vault", $0) }
                ?? .missing("bao, vault", "not in the cache at \(cache.root)")
        }
        let memoryMB = ServicesProfile.machines.reduce(0) { $0 + $1.memoryMB }
        return await check(forVMs: memoryMB, tools: tools, cache: cache, runs: runs)
    }
}
