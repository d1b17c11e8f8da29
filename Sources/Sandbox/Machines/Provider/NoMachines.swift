import Boundary

/// Makes sandboxes that have only the operator's side, so that no image and no lab has to be built for them.
package struct NoMachines: Provider {
    package let name = "none"
    package let capabilities: Set<Capability> = []
    package let limits: [String] = []

    package init() {}

    /// A profile's lab without its machines.
    package static func lab(like plan: LabPlan) -> any LabRecipe {
        var lab = RecipeWithoutMachines(plan: plan)
        lab.plan.machines = []
        return lab
    }

    package func memoryMB(of plan: LabPlan) -> Int { 0 }

    package func hostChecks() async -> [HostFinding] { [] }

    /// An empty secret store, which is the same for all profiles.
    package func checkpoint(for builder: CheckpointBuilder) async throws -> Checkpoint {
        // Build it even under `onlyFinds`: that takes no time, so this lab never counts as missing.
        let entry = try await Cache.$onlyFinds.withValue(false) {
            try await builder.cache.entry(kind: "empty-lab", key: CacheKey()) { folder in
                try HostFiles.makePrivateFolder("\(folder)/safe")
                try Checkpoint.describe(folder, strength: .disks, provider: self, digests: [:])
            }
        }
        return try Checkpoint(entry, over: [], runtime: EmptyRuntime())
    }

    package func bootBlank(for builder: CheckpointBuilder, purpose: String) async throws -> Sandbox {
        try await builder.boot(EmptyRuntime(), from: .image, purpose: purpose)
    }
}

private struct RecipeWithoutMachines: LabRecipe {
    var plan: LabPlan
    let provisioningInputs: [String: String] = [:]

    func provision(_ sandbox: Sandbox, progress: BringUp) {}
    func awaken(_ sandbox: Sandbox, progress: BringUp) {}
    func handOver(_ sandbox: Sandbox) {}
    func verifyHealthy(_ sandbox: Sandbox, deadline: Duration) {}
}

struct EmptyRuntime: Runtime {
    /// The ids for a command that runs as a machine's root would; nil if there is none.
    var ids: SubordinateIDs?
    let provider: any Provider = NoMachines()
    let image: [CacheEntry] = []
    let acceleration: AcceleratorChoice? = nil

    func busyCores(of plan: LabPlan) -> Double { 0 }
    func prepare(_ layout: inout NamespaceLayout, for plan: LabPlan, from source: BootSource) {
        layout.machineIDs = ids
    }
    func freeze(
        _ machines: [any Machine], as strength: CheckpointStrength, into folder: String, at site: Site
    ) {}

    func start(_ spec: MachineSpec, at site: Site, from source: BootSource) throws -> any Machine {
        throw MachineError("\(spec.name) cannot start in a sandbox without machines")
    }
}
