import Boundary

extension Site {
    /// Calls `body` with a site for one small machine, and removes the site afterwards.
    package static func withTrial<Value>(
        of runtime: any Runtime, in runs: RunFolders, _ body: (Site, MachineSpec) async throws -> Value
    ) async throws -> Value {
        let spec = MachineSpec(
            name: "trial", address: "\(LabPlan.subnet).1", hardwareAddress: "52:54:00:4d:00:01", memoryMB: 128
        )
        let plan = LabPlan(
            profile: spec.name, folder: "", machines: [spec], diskMB: 64)
        return try await with(plan, of: runtime, for: "drillctl doctor", in: runs) {
            try await body($0, spec)
        }
    }

    /// Calls `body` with a site that has subordinate ids and no machine, and removes the site afterwards.
    package static func withoutMachines<Value>(
        for purpose: String, production: [String], _ body: (Site) async throws -> Value
    ) async throws -> Value {
        var plan = LabPlan(
            profile: "images", folder: "", machines: [], diskMB: 0)
        plan.production = production
        return try await with(plan, of: EmptyRuntime(ids: .current()), for: purpose, in: .open(), body)
    }

    /// Such a site has no lab, so it does not wait in the host's queue.
    private static func with<Value>(
        _ plan: LabPlan, of runtime: any Runtime, for purpose: String, in runs: RunFolders,
        _ body: (Site) async throws -> Value
    ) async throws -> Value {
        let claim = Claim(
            lease: try Lease.take(
                in: runs, purpose: purpose, profile: plan.profile, machines: plan.machines.map(\.name)),
            slot: nil)
        defer { claim.release() }
        var plan = plan
        plan.folder = "\(claim.lease.folder)/empty"
        try HostFiles.makePrivateFolder(plan.folder)
        let site = try await open(
            SiteRequest(plan: plan, purpose: purpose, runtime: runtime, source: .image, tools: plan.folder),
            claim: claim)
        let result: Result<Value, any Error>
        do { result = .success(try await body(site)) } catch { result = .failure(error) }
        // In a task of its own, because this one may be cancelled.
        await Task { await claim.end(site.namespace) }.value
        return try result.get()
    }
}
