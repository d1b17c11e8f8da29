import Boundary
import Foundation
import Machines

/// A machine that is a systemd in namespaces of its own; each boot is one run of `machine.py`.
actor ContainerMachine: SharedKernelMachine {
    nonisolated let spec: MachineSpec
    let site: Site
    let files: MachineFiles
    private let scripts: Scripts
    /// The parent of two cgroups: `system` for the machine's systemd, and `commands` for the harness's commands.
    private let cgroup: ControlGroup
    /// Whether the machine has cgroup controllers and a memory limit.
    private let isLimited: Bool
    /// The process of the current boot; nil once the harness has ended it.
    private var process: NamespaceProcess?
    /// The task that boots the machine again after a reboot from inside.
    private var rebooter: Task<Void, Never>?
    private var smallDisks = SmallDisks()
    /// The checkpoint that the machine was restored from, with which it still shares its large files.
    private var origin: String?
    private var isFrozen = false
    private(set) var isPluggedIn = true

    /// The exit status of `machine.py` after a reboot from inside.
    private static let reboot: Int32 = 133
    /// SIGRTMIN+4, on which systemd powers off (systemd(1)).
    private static let powerOff: Int32 = 38
    private static let outputLimit = 16 << 20

    init(spec: MachineSpec, site: Site, layers: [CacheEntry], cgroup: ControlGroup, isLimited: Bool) {
        self.spec = spec
        self.site = site
        self.files = MachineFiles(layers: layers, disk: "\(site.folder)/machines/\(spec.name)")
        self.scripts = Scripts(in: site.folder)
        self.cgroup = cgroup
        self.isLimited = isLimited
    }

    nonisolated var hasRunOutOfMemory: Bool { cgroup.hasRunOutOfMemory }

    /// Whether k3s has made its folder.
    var hasK3s: Bool { exists("\(files.disk)/plain/var/lib/rancher/k3s") }

    // MARK: Power

    var isOn: Bool { process.map { $0.exit == nil || $0.exit == Self.reboot } ?? false }

    var wasKilled: Bool { process?.exit == 128 + SIGKILL }

    func powerOn(deadline: Duration) async throws {
        guard !isOn else {
            throw MachineError("\(name) is on already", lastSeen: "its light", next: "switch it off first")
        }
        guard exists(files.disk) else {
            throw MachineError(
                "\(name) does not start", lastSeen: MachineError.noDisk,
                next: "replace it with a new machine")
        }
        try await boot(until: "basic.target", deadline: deadline)
    }

    func replace(deadline: Duration) async throws {
        try await destroy()
        isPluggedIn = true
        try await boot(until: "ssh.service", deadline: deadline)
    }

    func cutPower(keepingSome seed: UInt64?) async throws {
        guard seed == nil else { throw lacks(.volatileDisk, to: "lose some of its writes") }
        await stopRebooting()
        guard let process else { return }
        // Freeze first, or the kernel would close the killed processes' connections. A power cut tells no peer.
        if isOn { try await setFrozen(true) }
        try cgroup.kill()
        await process.kill()
        try await cgroup.waitUntilEmpty()
        self.process = nil
    }

    func shutDown(deadline: Duration) async throws {
        guard isOn else { throw MachineError.isOff(name) }
        let systemd = try await eventually("\(name) has booted", within: deadline) { await self.systemd }
        await stopRebooting()
        guard let process else { return }
        kill(systemd, Self.powerOff)
        try await eventually("\(name) has shut down", within: deadline) { process.exit }
        self.process = nil
    }

    func destroy() async throws {
        try await cutPower()
        await smallDisks.remove()
        smallDisks = SmallDisks()
        if exists(files.disk) { try await Disk.remove(files.disk) }
    }

    private func boot(until unit: String, deadline: Duration) async throws {
        try await launch()
        keepRebooting()
        do {
            try await Stages.measure(.agent) {
                try await eventually(
                    "\(name) has reached \(unit)", within: deadline, every: .milliseconds(150)
                ) {
                    try await self.check(unit)
                }
            }
        } catch let error as WaitError {
            throw ControlError(
                kind: .timedOut, peer: "systemd of \(name)", operation: ControlError.synchronising,
                elapsed: error.waited, detail: error.lastSeen)
        }
    }

    private func check(_ unit: String) async throws {
        guard isOn else { throw Hopeless("it stopped during its boot: \(process?.lastWords ?? "nothing")") }
        let said = try await run("systemctl", "is-active", unit)
        guard said.exit == 0 else {
            throw MachineError("\(unit): \(LastWords.of(said.stderr + said.stdout) ?? "")")
        }
    }

    /// What `machine.py boot` reads.
    private struct Boot: Encodable {
        let layers: [String], disk: String, plain: [String]
        let name: String, address: String, hardwareAddress: String, isPluggedIn: Bool
        let hosts: String, cgroup: String, smallDisks: [String]
        let hardware: Hardware
        let shared: SharedDisk?

        struct Hardware: Encodable { let memoryMB: Int, cpus: Int }
    }

    private func makeControlGroup() throws {
        try cgroup["commands"].make()
        // The kernel counts what is on a small disk as memory.
        if isLimited { try cgroup.limit(memoryMB: spec.memoryMB + smallDisks.sizeMB) }
    }

    private func launch() async throws {
        try makeControlGroup()
        // Commands that were running when the last boot ended may have left processes outside the machine.
        try cgroup.kill()
        try await cgroup.waitUntilEmpty()
        try cgroup.setFrozen(false)
        isFrozen = false
        process = try await site.namespace.startSupervisor(
            command("boot"), name: name, log: site.log("\(name)-boot"))
    }

    /// Takes all the steps of a boot that come before systemd; these need no image.
    func tryBoot() async throws {
        try makeControlGroup()
        let result = try await site.namespace.runSupervisor(
            command("try-boot"), title: ["boot", name], deadline: .seconds(60))
        guard result.succeeded else { throw MachineError(result.lastWords) }
    }

    private func command(_ verb: String) throws -> [String] {
        let boot = Boot(
            layers: files.layers, disk: files.disk, plain: files.plain, name: name, address: spec.address,
            hardwareAddress: spec.hardwareAddress, isPluggedIn: isPluggedIn, hosts: site.plan.hostsFile,
            cgroup: cgroup["system"].path, smallDisks: smallDisks.folders,
            hardware: .init(memoryMB: spec.memoryMB, cpus: spec.cpus),
            shared: SharedDisk(at: site))
        return try smallDisks.entering
            + scripts.machine(verb, String(decoding: JSONEncoder().encode(boot), as: UTF8.self))
    }

    private func keepRebooting() {
        rebooter = Task {
            while await process?.waitForExit() == Self.reboot, !Task.isCancelled {
                do { try await launch() } catch { process = nil }
            }
        }
    }

    private func stopRebooting() async {
        rebooter?.cancel()
        await rebooter?.value
        rebooter = nil
    }

    func lend() async throws -> SandboxLoan.Machine {
        await stopRebooting()
        guard let process = process.take(), process.exit == nil else { throw MachineError.isOff(name) }
        return SandboxLoan.Machine(boot: process.lend(), cgroup: cgroup.path)
    }

    func adopt(_ boot: NamespaceProcess) {
        process = boot
        keepRebooting()
    }

    // MARK: Pausing, and the network cable

    func pause() async throws -> Int {
        if isOn { try await setFrozen(true) }
        return 0
    }

    func resume() async { if isOn { try? await setFrozen(false) } }

    func hang() async throws {
        guard isOn else { throw MachineError.isOff(name) }
        try await setFrozen(true)
    }

    var isHanging: Bool { isOn && isFrozen }

    func unplug() async throws { try await setPluggedIn(false) }
    func plugIn() async throws { try await setPluggedIn(true) }

    private func setFrozen(_ frozen: Bool) async throws {
        guard frozen != isFrozen else { return }
        try cgroup.setFrozen(frozen)
        isFrozen = frozen
        // Take the link down too, or the host's kernel would answer pings and accept connections for frozen processes.
        try await updateLink()
    }

    private func setPluggedIn(_ pluggedIn: Bool) async throws {
        isPluggedIn = pluggedIn
        try await updateLink()
    }

    private func updateLink() async throws {
        let said = try await site.namespace.run(
            ["ip", "link", "set", "dev", name, isPluggedIn && !isFrozen ? "up" : "down"],
            deadline: .seconds(30))
        // A machine that does not run has no link, so the command may fail. Its next boot creates the link.
        guard said.succeeded || systemd == nil else {
            throw MachineError(
                "\(name): its network cable could not be plugged in or out", lastSeen: said.lastWords)
        }
    }

    // MARK: Commands

    /// The host's pid of the machine's first process; nil until that is systemd, since before it sees the host's files.
    var systemd: Int32? {
        process?.commandProcessID.flatMap { supervisor in
            HostProcesses.children(of: supervisor).first { HostProcesses.program(of: $0) == "systemd" }
        }
    }

    func run(_ command: [String], input: String?, deadline: Duration) async throws -> GuestCommandResult {
        guard isOn else { throw MachineError.isOff(name) }
        let started = ContinuousClock.now
        func failure(_ kind: ControlError.Kind, _ detail: String) -> ControlError {
            ControlError(
                kind: kind, peer: name, operation: command.joined(separator: " "), elapsed: .now - started,
                detail: detail)
        }
        guard let systemd else { throw failure(.unreachable, "it is booting") }
        let said: CommandResult
        do {
            said = try await site.namespace.runSupervisor(
                scripts.entering(systemd, cgroup: cgroup["commands"], command), title: command,
                environment: CleanEnvironment.inMachine,
                input: input.map { Array($0.utf8) }, deadline: deadline, outputLimit: Self.outputLimit)
        } catch BoundaryError.deadline {
            throw failure(.timedOut, "it was still running in the machine, and was killed")
        }
        guard said.succeeded || self.systemd == systemd else {
            throw failure(.connectionLost, "the machine went down while the command ran")
        }
        guard max(said.stdout.count, said.stderr.count) < Self.outputLimit else {
            throw failure(.malformed, "it wrote more than the 16 MiB that are kept")
        }
        return GuestCommandResult(exit: Int(said.exit), stdout: said.text, stderr: said.errorText)
    }

    // MARK: Disks

    func writtenMB() async throws -> Int {
        // The shared disk counts for each machine, as a replica would.
        let disks = [files.disk, SharedDisk(at: site)?.disk].compactMap(\.self)
        // du fails if a file is deleted while it counts, and prints its sum all the same.
        let said = try await site.namespace.runSupervisor(
            ["/usr/bin/du", "--summarize", "--total", "--block-size=1M"] + disks, title: ["du", name],
            deadline: .seconds(120))
        guard let sum = said.text.split(separator: "\n").last.flatMap({ Int($0.prefix(while: \.isNumber)) })
        else {
            throw MachineError("\(name): its files cannot be measured", lastSeen: said.lastWords)
        }
        return sum
    }

    func addSmallDisk(sizeMB: Int) async throws -> String {
        smallDisks = try await smallDisks.adding(sizeMB: sizeMB, for: name, at: site)
        return smallDisks.newest
    }

    // MARK: Checkpoints

    func restoreFiles(from checkpoint: String) async throws {
        try await archive("restore", checkpoint)
        origin = checkpoint
    }

    func freezeFiles(into checkpoint: String) async throws { try await archive("freeze", checkpoint) }

    private func archive(_ verb: String, _ checkpoint: String) async throws {
        let command = scripts.archive(verb, files.disk, checkpoint, name) + [origin].compactMap(\.self)
        let said = try await site.namespace.runSupervisor(
            command, title: [verb, name], deadline: .seconds(900))
        guard said.succeeded else {
            throw MachineError(
                "\(name): cannot \(verb) its files", lastSeen: String(said.errorText.suffix(400)),
                next:
                    "check that the disk has free space (\(Disk.makeRoom)), and run `drillctl cache verify --deep`"
            )
        }
    }
}

/// What a container cannot do.
extension ContainerMachine {
    var console: String { "" }
    var isDiskBusy: Bool { false }

    func layOutSentinel() throws { throw lacks(.volatileDisk, to: "lose unflushed writes") }
    func readSentinel() throws -> Sentinel.Reading { throw lacks(.volatileDisk, to: "lose unflushed writes") }

    func slowDisk(bytesPerSecond: Int) throws { throw lacks(.volatileDisk, to: "slow its disk") }
    func hangDisk() throws { throw lacks(.volatileDisk, to: "stall its disk") }
    func loseTime(_ lag: Duration) throws { throw lacks(.ownClock, to: "boot with a wrong clock") }

    private func lacks(_ capability: Capability, to act: String) -> MachineError {
        MachineError(
            "\(name) is a container, and cannot \(act)",
            lastSeen: "it lacks the capability \(capability.rawValue)",
            next: "use the provider qemu")
    }
}
