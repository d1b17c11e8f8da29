package import Boundary

/// A provider that is set up for one image on this host: it starts machines in a sandbox, and freezes them.
package protocol Runtime: Sendable {
    /// The provider that it belongs to.
    var provider: any Provider { get }
    /// The cache entries that blank machines are made of.
    var image: [CacheEntry] { get }
    /// What runs the guests' instructions, and why; nil if they are processes of the host.
    var acceleration: AcceleratorChoice? { get }

    /// What the machines of a checkpoint in this folder cannot represent, in sentences.
    func limits(ofCheckpointIn folder: String) -> [String]

    /// The processor cores that a drill of this lab keeps busy, on average.
    func busyCores(of plan: LabPlan) -> Double

    /// Adds what its machines need to a sandbox's namespace, which has the bridge `br0`.
    func prepare(_ layout: inout NamespaceLayout, for plan: LabPlan, from source: BootSource) throws

    /// Sets up what the machines of a new sandbox share, before any of them starts.
    func prepare(_ site: Site, from source: BootSource) async throws

    /// Starts a machine and waits until it runs commands; nothing that it does changes `source`.
    func start(_ spec: MachineSpec, at site: Site, from source: BootSource) async throws -> any Machine

    /// Takes over a machine that another process has started.
    func borrow(_ spec: MachineSpec, at site: Site, by loan: SandboxLoan.Machine) async throws -> any Machine

    /// Ends running machines and leaves what `strength` asks for in `folder`, which is the site's ``Site/frozen``.
    func freeze(
        _ machines: [any Machine], as strength: CheckpointStrength, into folder: String, at site: Site
    ) async throws
}

extension Runtime {
    /// By default, the provider's limits.
    package func limits(ofCheckpointIn folder: String) -> [String] { provider.limits }

    /// By default, a machine stays with the process that has started it.
    package func borrow(_ spec: MachineSpec, at site: Site, by loan: SandboxLoan.Machine) throws
        -> any Machine
    {
        throw MachineError("\(provider.name) cannot take over a running machine")
    }

    /// By default, the machines share nothing.
    package func prepare(_ site: Site, from source: BootSource) async throws {}
}
