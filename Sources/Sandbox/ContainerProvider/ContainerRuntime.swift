import Boundary
import Foundation
import Machines

/// Starts machines as containers beside the sandbox's namespace, and freezes their files.
struct ContainerRuntime: Runtime {
    let provider: any Provider = ContainerMachines()
    let acceleration: AcceleratorChoice? = nil
    private let files: ContainerImage
    private let cgroup: ControlGroup
    /// Whether the machines have cgroup controllers and a memory limit.
    private let enforcesLimits: Bool

    /// The file that marks a checkpoint in which a machine has k3s.
    private static let k3sMark = "has-k3s"

    /// Finds a cgroup first, so that a host without one fails before an image is built.
    init(for builder: CheckpointBuilder) async throws {
        enforcesLimits = provider.enforcesLimits
        cgroup = try await ControlGroup.delegated(withControllers: enforcesLimits)
        files = try await ContainerImage(for: builder)
    }

    init(files: ContainerImage) async throws {
        enforcesLimits = provider.enforcesLimits
        cgroup = try await ControlGroup.delegated(withControllers: enforcesLimits)
        self.files = files
    }

    func limits(ofCheckpointIn folder: String) -> [String] {
        ContainerMachines.limits(enforcingMemory: enforcesLimits)
            + (exists("\(folder)/\(Self.k3sMark)") ? [ContainerMachines.suppliedToK3s] : [])
    }

    var image: [CacheEntry] { files.entries }

    /// Half a core for a small lab, which mostly waits, and a whole one for a cluster.
    ///
    /// Four labs of three Kubernetes nodes on two cores are no faster than two, and on a slow host they miss their
    /// deadlines.
    func busyCores(of plan: LabPlan) -> Double { plan.machines.count < 3 ? 0.5 : 1 }

    /// A sandbox's cgroup; its name includes this pid, since sandbox ids are unique only within one `DRILL_RUNS`.
    private func cgroup(of sandbox: String) -> ControlGroup { cgroup["drill-\(getpid())-\(sandbox)"] }

    func prepare(_ layout: inout NamespaceLayout, for plan: LabPlan, from source: BootSource) throws {
        layout.machineIDs = files.ids
        // A bridge otherwise takes the address of one of its ports, and these come and go with every boot.
        layout.startup += "\nip link set dev br0 address 02:00:0a:4d:00:fe"
        try Scripts(in: layout.statusFolder).write()
        try HostFiles.makePrivateFolder("\(layout.statusFolder)/machines")
        try SandboxFolder.note(emptyTree: cgroup(of: layout.id).path, in: layout.statusFolder)
    }

    func prepare(_ site: Site, from source: BootSource) async throws {
        try await SharedDisk(at: site)?.restore(from: source.stages.last?.path, at: site)
    }

    /// A machine that is still off.
    func machine(_ spec: MachineSpec, at site: Site) -> ContainerMachine {
        ContainerMachine(
            spec: spec, site: site, layers: image,
            cgroup: cgroup(of: site.namespace.layout.id)["machine-\(spec.name)"], isLimited: enforcesLimits)
    }

    func start(_ spec: MachineSpec, at site: Site, from source: BootSource) async throws -> any Machine {
        let machine = machine(spec, at: site)
        guard let frozen = source.stages.last else {
            try await machine.replace(deadline: .seconds(120))
            return machine
        }
        try await Stages.measure(.disk) { try await machine.restoreFiles(from: frozen.path) }
        try await machine.powerOn(deadline: .seconds(120))
        return machine
    }

    func borrow(_ spec: MachineSpec, at site: Site, by loan: SandboxLoan.Machine) async -> any Machine {
        let machine = ContainerMachine(
            spec: spec, site: site, layers: image, cgroup: ControlGroup(path: loan.cgroup),
            isLimited: enforcesLimits)
        await machine.adopt(NamespaceProcess(borrowing: loan.boot))
        return machine
    }

    func freeze(
        _ machines: [any Machine], as strength: CheckpointStrength, into folder: String, at site: Site
    ) async throws {
        try await withThrowingTaskGroup { group in
            for case let machine as ContainerMachine in machines {
                group.addTask {
                    try await machine.switchOff(within: .seconds(180))
                    if await machine.hasK3s { try save(true, at: "\(folder)/\(Self.k3sMark)") }
                    try await machine.freezeFiles(into: folder)
                }
            }
            try await group.waitForAll()
        }
        try await SharedDisk(at: site)?.freeze(into: folder, at: site)
    }
}
