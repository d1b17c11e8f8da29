package import Machines

/// Machines with a kernel of their own, run by QEMU; a checkpoint holds their memory.
package struct VirtualMachines: Provider {
    /// `qemu`.
    package let name = "qemu"
    /// All capabilities.
    package let capabilities = Set(Capability.allCases)
    /// What a virtual machine cannot represent.
    package let limits = [
        "Hardware is virtual: firmware, boot loader and the real disks and network are not rehearsed."
    ]

    /// Makes the provider; the host is not looked at before it is used.
    package init() {}

    /// All the memory of the plan's machines.
    package func memoryMB(of plan: LabPlan) -> Int { plan.memoryMB }

    /// Tries whether QEMU for this host's processor starts.
    package func hostChecks() async -> [HostFinding] {
        do {
            return [HostFinding("QEMU", seen: try await Architecture.host.programVersion())]
        } catch {
            return [HostFinding("QEMU", seen: "\(error)", remedy: "drillctl setup --provider qemu")]
        }
    }

    /// Finds or builds the checkpoint: the healthy lab with its memory, layered on the provisioned disks and the image.
    package func checkpoint(for builder: CheckpointBuilder) async throws -> Checkpoint {
        let disks = PackedDisks(builder: builder)
        let runtime = try await QEMURuntime(for: builder)
        let (provisioned, digests) = try await disks.provisioned(with: runtime)
        var key = CacheKey()
        // The key covers the disks as built, not their inputs: the checkpoint's overlays depend on these exact bytes.
        try key.add("provisioned", file: provisioned.manifest)
        key.add("plan", string: "\(builder.plan.machines) \(builder.plan.diskMB)")
        key.add("provider", string: "\(name) \(runtime.fingerprint.sorted(by: <))")
        key.add("layout", string: "checkpoint/5")
        let entry = try await builder.cache.entry(
            kind: "checkpoint", key: key, progress: builder.progress.note, timings: builder.progress.timings
        ) {
            staging in
            try await builder.freezeRunning(
                provisioned, with: runtime, into: staging, healthyWithin: disks.healthyWithin)
            try Checkpoint.describe(
                staging, strength: .disksAndMemory, provider: self,
                digests: digests.merging(["checkpoint": key.digest]) { $1 })
        }
        return try Checkpoint(entry, over: [provisioned], runtime: runtime)
    }

    /// Boots machines from the image's disk.
    package func bootBlank(for builder: CheckpointBuilder, purpose: String) async throws -> Sandbox {
        let runtime = try await QEMURuntime(for: builder)
        return try await builder.boot(runtime, from: .image, purpose: purpose)
    }
}
