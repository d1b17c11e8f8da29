package import HostDoctor
package import Machines

extension HostReport {
    /// Checks this host for profile `lab`; it opens a namespace for a moment and changes nothing.
    package static func look(cache: Cache, runs: RunFolders) async -> HostReport {
        // Outside a project, nothing needs the tools.
        let tools = (try? Checkout()).map { checkout in
            (try? checkout.tools(in: cache)).map { HostCheck.good("bao, vault", $0) }
                ?? .missing("bao, vault", "not in the cache at \(cache.root)")
        }
        let memoryMB = ServicesProfile.machines.reduce(0) { $0 + $1.memoryMB }
        return await check(forVMs: memoryMB, tools: tools, cache: cache, runs: runs)
    }
}
