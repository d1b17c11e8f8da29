import Boundary

extension Site {
    /// Calls `body` with a site for one small machine, and removes the site afterwards.
    ///
    /// It lasts for seconds, so it does not wait in the host's queue.
    package static func withTrial<Value>(
        of runtime: any Runtime, in runs: RunFolders, _ body: (Site, MachineSpec) async throws -> Value
    ) async throws -> Value {
        let spec = MachineSpec(
            name: "trial", address: "\(LabPlan.subnet).1", hardwareAddress: "52:54:00:4d:00:01", memoryMB: 128
        )
        let purpose = "drillctl doctor"
        let claim = Claim(
            lease: try Lease.take(in: runs, purpose: purpose, profile: spec.name, machines: [spec.name]),
            slot: nil)
        defer { claim.release() }
        let empty = "\(claim.lease.folder)/empty"
        try HostFiles.makePrivateFolder(empty)
        var plan = LabPlan(
            profile: spec.name, folder: empty, architecture: .host, machines: [spec], diskMB: 64, forwards: []
        )
        plan.production = []
        plan.hasStockServers = true
        let site = try await open(
            SiteRequest(plan: plan, purpose: purpose, runtime: runtime, source: .image, tools: empty),
            claim: claim)
        let result: Result<Value, any Error>
        do { result = .success(try await body(site, spec)) } catch { result = .failure(error) }
        // In a task of its own, because this one may be cancelled.
        await Task { await claim.end(site.namespace) }.value
        return try result.get()
    }
}
