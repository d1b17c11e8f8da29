import Boundary
import Foundation

extension CheckpointBuilder {
    /// A new sandbox from a checkpoint, verified healthy.
    ///
    /// With memory, the machines continue from the moment of the checkpoint, with their clocks set to the host's. With
    /// disks alone, they boot, and the profile awakens the services. `clockOffset` lets a test make a fresh checkpoint
    /// look old.
    package func restore(
        _ checkpoint: Checkpoint, purpose: String, use: SandboxUse = .drill,
        as strength: CheckpointStrength? = nil, clockOffset: Duration = .zero
    ) async throws -> Sandbox {
        try await bringUp(checkpoint, purpose: purpose, use: use, as: strength, clockOffset: clockOffset)
    }

    /// Ends `sandbox` and restores a lab in its slot; the slot is freed only when `sandbox` is closed.
    package func restore(_ checkpoint: Checkpoint, purpose: String, insteadOf sandbox: Sandbox) async throws
        -> Sandbox
    {
        await sandbox.vacate()
        return try await bringUp(checkpoint, purpose: purpose, use: nil, as: nil, clockOffset: .zero)
    }

    /// Restores a second lab without a slot; it uses the cores of the caller's lab, which is idle meanwhile.
    ///
    /// The caller holds a slot already, so a wait for another one might never end.
    package func restoreAsGuest(_ checkpoint: Checkpoint, purpose: String) async throws -> Sandbox {
        let demand = demand(of: checkpoint.runtime, use: .visit)
        if let obstacle = AdmissionRule().obstacle(to: demand, beside: [], on: .current()) {
            throw MachineError(
                "there is no memory for a second sandbox beside the one that is kept", lastSeen: obstacle,
                next: "run the case without KEEP=1")
        }
        return try await bringUp(checkpoint, purpose: purpose, use: nil, as: nil, clockOffset: .zero)
    }

    /// Whether `count` sandboxes of a checkpoint would all get a slot at once, beside those that run or wait.
    package func hasRoom(for count: Int, of checkpoint: Checkpoint) async throws -> Bool {
        try await Admission(runs: runs).hasRoom(for: count, of: demand(of: checkpoint.runtime, use: .drill))
    }

    private func bringUp(
        _ checkpoint: Checkpoint, purpose: String, use: SandboxUse?, as strength: CheckpointStrength?,
        clockOffset: Duration
    ) async throws -> Sandbox {
        let strength = strength ?? checkpoint.description.strength
        let hasClocks = checkpoint.capabilities.contains(.ownClock)
        guard strength == .disks || checkpoint.description.strength == .disksAndMemory else {
            throw MachineError(
                "a checkpoint of \(provider.name) has no memory to restore", next: "restore its disks")
        }
        guard hasClocks || clockOffset == .zero else {
            throw MachineError("the clocks of \(provider.name) cannot be set", next: "use the provider qemu")
        }
        let request = request(checkpoint.runtime, .checkpoint(checkpoint, strength), purpose: purpose)
        let claim = try await claim(for: request, use: use)
        var turn: BootTurn?
        var work: FileLock?
        defer {
            turn?.release()
            work?.release()
        }
        do {
            // Virtual machines are admitted with whole cores, so they need not take turns.
            if checkpoint.virtualization == nil, !plan.machines.isEmpty {
                work = try await RightOfWay(runs: runs).beginWork(in: nil)
                turn = try await Stages.measure(.claim) { try await BootTurn.take(in: runs) }
            }
        } catch {
            claim.release()
            throw error
        }
        if use == .drill { progress.note("restoring the lab") }
        let sandbox = try await start(request, claim: claim)
        try await attempt(on: sandbox, isProvisioned: true) {
            if strength == .disks { try await profile.awaken(sandbox, progress: progress) }
            if hasClocks { try await setClocks(of: sandbox, offset: clockOffset) }
            try await Stages.measure(.health) {
                try await profile.verifyHealthy(sandbox, deadline: .seconds(120))
            }
            try await Stages.measure(.leases) { try await profile.handOver(sandbox) }
        }
        return sandbox
    }

    /// Sets the clocks, and meanwhile runs a health check to warm the services up, since a restored guest is slow at first.
    ///
    /// The caller checks the health again once the clocks are right.
    private func setClocks(of sandbox: Sandbox, offset: Duration) async throws {
        async let clocks: Void = Stages.measure(.clocks) {
            try await sandbox.everyMachine { try await $0.setClock(offset: offset) }
        }
        async let warm: Void = profile.verifyHealthy(sandbox, deadline: .seconds(120))
        _ = try await (clocks, warm)
    }

    /// A cold boot of all machines, side by side; with `freezeInto`, they can be frozen into that folder later.
    package func boot(
        _ runtime: any Runtime, from source: BootSource, purpose: String = BuildVisit.purpose,
        freezeInto: String? = nil
    ) async throws -> Sandbox {
        var request = request(runtime, source, purpose: purpose)
        request.freezeInto = freezeInto
        // The wait for a slot is no part of the time that a boot takes.
        let count = plan.machines.count
        let claim = try await claim(for: request, use: .drill)
        return try await progress.step(count == 1 ? "boot the machine" : "boot \(count) machines") {
            [request] in
            try await start(request, claim: claim)
        }
    }

    func request(_ runtime: any Runtime, _ source: BootSource, purpose: String) -> SiteRequest {
        SiteRequest(
            plan: plan, purpose: purpose, runtime: runtime, source: source, tools: tools, programs: programs)
    }

    private func demand(of runtime: any Runtime, use: SandboxUse) -> Demand {
        Demand(
            memoryMB: runtime.provider.memoryMB(of: plan),
            cores: use == .drill ? runtime.busyCores(of: plan) : 0)
    }

    /// - Parameter use: Nil for a sandbox that takes no slot of its own.
    private func claim(for request: SiteRequest, use: SandboxUse?) async throws -> Claim {
        try await Stages.measure(.claim) {
            try await Claim.take(
                runs: runs, plan: plan, purpose: request.purpose, project: project,
                demand: use.map { demand(of: request.runtime, use: $0) }, progress: progress)
        }
    }

    /// Opens the sandbox and starts its machines; if that fails, the claim is given back.
    private func start(_ request: SiteRequest, claim: Claim) async throws -> Sandbox {
        let id = claim.lease.id
        OpenSandboxes.noteOpening(id)
        var site: Site?
        do {
            // ``OpenSandboxes/closeAll()`` may have begun just before this sandbox was noted.
            try OpenSandboxes.checkMayBegin()
            let opened = try await Site.open(request, claim: claim)
            site = opened
            OpenSandboxes.noteOpen(id) { await claim.end(opened.namespace) }
            // If all sandboxes are being ended by now, this throws, and the `catch` below ends the new one too.
            try OpenSandboxes.checkMayBegin()
            try await request.runtime.prepare(opened, from: request.source)
            let service = try await profile.serve(at: opened)
            let machines = try await withThrowingTaskGroup(of: (any Machine).self) { group in
                for spec in request.plan.machines {
                    group.addTask { try await request.runtime.start(spec, at: opened, from: request.source) }
                }
                return try await group.reduce(into: []) { $0.append($1) }
            }
            return Sandbox(claim: claim, site: opened, request: request, machines: machines, service: service)
        } catch {
            let explained = Disk.explaining(error, at: runs.folder(of: id))
            let opened = site
            await Task {
                if let opened { await claim.end(opened.namespace) } else { claim.release() }
            }.value
            OpenSandboxes.remove(id)
            throw explained
        }
    }
}
