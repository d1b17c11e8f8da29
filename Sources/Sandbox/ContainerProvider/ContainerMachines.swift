package import Machines

/// Machines that are unprivileged containers with a systemd of their own; a restore is a boot from frozen files.
package struct ContainerMachines: Provider {
    /// `containers`.
    package let name = "containers"
    /// None: kernel, clock and disk are the host's.
    package let capabilities: Set<Capability> = []
    /// What a container cannot represent; a checkpoint's own list also depends on the host and the lab.
    package let limits: [String] = ContainerMachines.limits(enforcingMemory: false)

    static func limits(enforcingMemory: Bool) -> [String] {
        let unlimited = enforcingMemory ? "processors" : "memory and processors"
        return [
            "Machines share the host's kernel: they cannot mount block devices, NFS or iSCSI, and \(unlimited) are not limited.",
            "Machines share the host's page cache: a power cut loses no unflushed write, and no disk can be slowed.",
            "Machines share the host's clock, which is never set, and have no console.",
            "Files get a new ctime and inode when a lab is restored, so a first incremental backup may contain them all.",
        ]
    }

    /// How k3s differs here from k3s on a server; see `server.sh` and ``MachineFiles/plain``.
    static let suppliedToK3s =
        "The sandbox gives k3s a mount at /var/lib/rancher, and the kubelet's feature gate KubeletInUserNamespace by a drop-in."

    /// Makes the provider; the host is not looked at before it is used.
    package init() {}

    /// Half of the plan's memory, because containers have no kernel and no page cache of their own.
    package func memoryMB(of plan: LabPlan) -> Int { plan.memoryMB / 2 }

    /// Tries subordinate ids, a delegated cgroup, an overlay in a user namespace, and then one machine.
    package func hostChecks() async -> [HostFinding] { await ContainerHost.findings() }

    /// Finds or builds the checkpoint, which holds the machines' files as the plays left them.
    package func checkpoint(for builder: CheckpointBuilder) async throws -> Checkpoint {
        let runtime = try await ContainerRuntime(for: builder)
        let key = try Self.key(over: runtime.image, for: builder)
        let entry = try await builder.cache.entry(
            kind: "checkpoint", key: key, progress: builder.progress.note, timings: builder.progress.timings
        ) {
            staging in
            try await builder.provisionInSteps(with: runtime, layout: Self.layout, into: staging)
            try builder.mustBeStill(key, Self.key(over: runtime.image, for: builder))
            var image = CacheKey()
            for layer in runtime.image { image.add(layer.key, string: "") }
            try Checkpoint.describe(
                staging, strength: .disks, provider: self,
                digests: ["image": image.digest, "plays": key.digest, "checkpoint": key.digest])
        }
        return try Checkpoint(entry, over: [], runtime: runtime)
    }

    /// Boots machines from the image's files.
    package func bootBlank(for builder: CheckpointBuilder, purpose: String) async throws -> Sandbox {
        try await builder.boot(ContainerRuntime(for: builder), from: .image, purpose: purpose)
    }

    /// The format of frozen machines.
    private static let layout = "containers/4"

    /// The digest of all that goes into a checkpoint.
    private static func key(over image: [CacheEntry], for builder: CheckpointBuilder) throws -> CacheKey {
        var key = try builder.provisionedKey(over: image)
        key.add("layout", string: layout)
        return key
    }
}
