import Boundary
import Foundation
import Machines

/// Starts machines with QEMU, inside the sandbox's namespace; freezes disks and memory.
struct QEMURuntime: Runtime {
    /// The raw disk that every blank machine begins with, as the sandbox sees it.
    static let blankDisk = "/image/disk.raw"

    let provider: any Provider = VirtualMachines()
    let image: [CacheEntry]
    /// The folder with `disk.raw`, `vmlinuz` and `initrd`.
    let blank: CacheEntry
    private let choice: AcceleratorChoice
    /// QEMU's version and options, the accelerator and, unless the guests are emulated, the host's processor and kernel.
    ///
    /// Memory that was frozen under one combination cannot be loaded under another.
    let fingerprint: [String: String]

    /// Finds the installed QEMU, and the accelerator under which the image's kernel works faster.
    ///
    /// - Throws: ``MachineError`` when QEMU is not installed.
    init(for builder: CheckpointBuilder) async throws {
        let (blank, parts) = try await PackedDisks(builder: builder).blank()
        let architecture = Architecture.host
        let acceleration = try await Accelerator.choose(
            architecture: architecture, image: blank.path,
            rememberedIn: "\(builder.cache.root)/accelerator-\(architecture.rawValue).json")
        self.image = parts + [blank]
        self.blank = blank
        self.choice = acceleration
        var fingerprint = [
            "qemu": try await architecture.programVersion(),
            "accelerator": acceleration.accelerator.rawValue,
            "options": QEMUCommand(
                spec: MachineSpec(name: "", address: "", hardwareAddress: "", memoryMB: 0),
                architecture: architecture, accelerator: acceleration.accelerator, memory: .fresh, folder: "",
                tap: "", clockLag: nil
            ).arguments.joined(separator: " "),
        ]
        if acceleration.accelerator != .emulation {
            fingerprint["processor"] = Self.processor
            // KVM saves a guest's state in a form that another kernel may not take.
            fingerprint["kernel"] = try? String(contentsOfFile: "/proc/sys/kernel/osrelease", encoding: .utf8)
        }
        self.fingerprint = fingerprint
    }

    /// The host's processor with its features.
    ///
    /// A guest that is not emulated sees the same processor (`-cpu host`), and its memory cannot be loaded under
    /// another.
    private static var processor: String {
        let text = (try? String(contentsOfFile: "/proc/cpuinfo", encoding: .utf8)) ?? ""
        let lines = text.split(separator: "\n")
        return ["model name", "CPU part", "flags", "Features"].compactMap { name in
            lines.first { $0.hasPrefix(name) }
        }.joined(separator: "; ")
    }

    var acceleration: AcceleratorChoice? { choice }

    /// Two cores under emulation, which multiplies a guest's work by about twenty, and otherwise one.
    ///
    /// On two cores, three cases of VaultSeal took 46 s one after another, and 54 s two at a time.
    func busyCores(of plan: LabPlan) -> Double { choice.accelerator == .emulation ? 2 : 1 }

    /// The paths of a boot source's stages inside the sandbox; an overlay refers to its backing disk by these paths.
    private static let stageFolders = ["/provisioned", "/checkpoint"]

    /// A tmpfs in the sandbox for the memory files of guests that will be frozen.
    ///
    /// On a disk, the host's kernel would write a running guest's memory out over and over, at hundreds of megabytes a
    /// second, and slow the guest down.
    private static let runningMemory = "/run/memory"

    func prepare(_ layout: inout NamespaceLayout, for plan: LabPlan, from source: BootSource) {
        layout.mounts.append(Mount(source: blank.path, target: "/image"))
        layout.mounts += zip(source.stages, Self.stageFolders).map { Mount(source: $0.path, target: $1) }
        if case .checkpoint(let checkpoint, .disksAndMemory) = source {
            // QEMU opens such files for writing, although it maps them copy-on-write.
            layout.mounts.append(
                Mount(source: "\(checkpoint.entry.path)/memory", target: "/memory", writable: true))
        }
        if case .provisioned = source {
            layout.startup += """

                mkdir \(Self.runningMemory)
                mount -n -t tmpfs -o nosuid,nodev,mode=700,size=\(plan.memoryMB)M tmpfs \(Self.runningMemory)
                """
        }
        for machine in plan.machines {
            layout.startup += """

                ip tuntap add dev \(machine.name) mode tap
                ip link set dev \(machine.name) master br0 up
                """
        }
    }

    /// A machine's disk in the last stage, as the sandbox sees it; one that was packed from files is raw.
    private static func disk(of machine: String, in source: BootSource) -> String {
        guard let (stage, folder) = Array(zip(source.stages, stageFolders)).last else { return blankDisk }
        return "\(folder)/\(machine).\(exists("\(stage.path)/\(machine).raw") ? "raw" : "qcow2")"
    }

    func start(_ spec: MachineSpec, at site: Site, from source: BootSource) async throws -> any Machine {
        let machine = QEMUMachine(spec: spec, site: site, accelerator: choice.accelerator)
        try await machine.makeDisk(on: Self.disk(of: spec.name, in: source))
        switch (source, site.frozen) {
        case (.checkpoint(_, .disksAndMemory), _):
            try await machine.start(
                memory: .loaded(from: "/memory/\(spec.name)"), state: "/checkpoint/\(spec.name).state")
            try await machine.awaitAgent(deadline: .seconds(60))
            return machine
        case (.provisioned, _?):
            try await machine.start(memory: .written(to: "\(Self.runningMemory)/\(spec.name)"))
        default:
            try await machine.start(memory: .fresh)
        }
        try await machine.awaitAgent(deadline: .seconds(300))
        return machine
    }

    func freeze(
        _ machines: [any Machine], as strength: CheckpointStrength, into folder: String, at site: Site
    ) async throws {
        let machines = machines.compactMap { $0 as? QEMUMachine }
        if strength == .disksAndMemory {
            for machine in machines { try await machine.stopProcessors() }
        }
        try await withThrowingTaskGroup { group in
            for machine in machines {
                group.addTask {
                    switch strength {
                    case .disks: try await machine.switchOff(within: .seconds(600))
                    case .disksAndMemory: try await machine.save(state: "/frozen/\(machine.name).state")
                    }
                }
            }
            try await group.waitForAll()
        }
        if strength == .disksAndMemory { try await freezeMemory(into: folder, at: site) }
        for machine in machines { try await machine.freezeDisk(into: folder) }
    }

    /// Copies the memory of machines that have ended into the folder of the frozen lab.
    private func freezeMemory(into folder: String, at site: Site) async throws {
        let copied = try await site.namespace.run(
            [
                "cp", "--recursive", "--sparse=always", "--no-target-directory", Self.runningMemory,
                "/frozen/memory",
            ],
            deadline: .seconds(600))
        guard copied.succeeded else {
            throw MachineError(
                "the machines' memory could not be frozen in \(folder)", lastSeen: copied.lastWords,
                next: "free some space there (\(Disk.makeRoom)), or set DRILL_CACHE to a larger disk")
        }
    }
}
