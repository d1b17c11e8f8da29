import Boundary
import DrillEngine
import DrillManifest
import Foundation
import Machines

/// How a manifest's machines are made, provisioned and brought back after a boot.
struct ManifestLab: ServedLab {
    let profile: ManifestProfile
    let plan: LabPlan
    private var manifest: ProfileManifest { profile.manifest }

    /// - Parameter snapshot: The copy of a user's files that sandboxes see.
    init(_ profile: ManifestProfile, snapshot: CacheEntry? = nil) {
        self.profile = profile
        let entries = profile.manifest.machines
        let machines = entries.enumerated().map { index, entry in
            var spec = MachineSpec(
                name: entry.name, address: Self.address(index),
                hardwareAddress: String(format: "52:54:00:4d:00:%02x", index + 1), memoryMB: entry.memoryMB)
            spec.cpus = entry.cpus
            return spec
        }
        let furtherMB = entries.map { $0.disks.reduce(0) { $0 + $1.sizeMB } }
        var plan = LabPlan(
            profile: profile.name, folder: snapshot.map { "\($0.path)/files" } ?? profile.folder,
            architecture: .host, machines: machines,
            diskMB: profile.manifest.image.diskMB + (furtherMB.max() ?? 0), forwards: [])
        plan.folderEntry = snapshot
        plan.isBounded = profile.manifest.schema.boundsMachines
        plan.limitsContainers = profile.manifest.schema.limitsContainers
        plan.playsNeedVMs = !profile.needs.isEmpty
        plan.hasStockServers = profile.manifest.schema.hasStockServers
        plan.hasStockSSHServer = profile.manifest.schema.hasStockSSHServer
        plan.hasResolver = profile.manifest.schema.hasResolver
        for (entry, machine) in zip(entries, machines) {
            for alias in entry.aliases {
                if alias.hasPrefix("*") {
                    plan.wildcards[alias] = machine.address
                } else {
                    plan.names[alias] = machine.address
                }
            }
        }
        plan.production = profile.networks
        self.plan = plan
    }

    fileprivate static func address(_ index: Int) -> String { "\(LabPlan.subnet).\(index + 1)" }

    var provisioningSettings: String { ProvisioningInputs(of: profile).settings }
    var provisioningInputs: [String: String] { ProvisioningInputs(of: profile).paths }

    func serve(at site: Site) async throws -> any SiteService {
        try await Downloads(of: manifest).serve(at: site)
    }

    func provision(_ sandbox: Sandbox, progress: BringUp) async throws {
        let testbed = try profile.testbed(in: sandbox)
        try await OperatorHome.fill(in: testbed)
        try await profile.operatorSide.introduceAll(in: testbed)
        try WayIn.leave(to: profile.system(in: sandbox))
        // The wait for a healthy lab is included, because images are still being pulled when the plays end.
        try await Downloads(of: manifest).offer(in: testbed, progress: progress) { testbed in
            try await runSteps(after: ProvisioningRecord(), in: testbed, progress: progress)
            try await ProgramList(of: manifest).record(in: testbed)
            try await OperatorHome.keep(in: testbed)
            try await testbed.output(of: ["chmod", "-R", "u=rwX,go=", "/safe"])
            try await waitUntilHealthy(sandbox, within: .seconds(300) * testbed.slowdown, progress: progress)
            for line in await PullingPods(of: manifest).warnings(in: testbed) { progress.note(line) }
        }
    }

    /// Goes on with machines on which an earlier attempt has failed; with `afterBoot`, it failed after a cold boot.
    func resume(_ sandbox: Sandbox, afterBoot: Bool, progress: BringUp) async throws {
        try WayIn.leave(to: profile.system(in: sandbox))
        try await Downloads(of: manifest).offer(in: profile.testbed(in: sandbox), progress: progress) {
            testbed in
            try await runSteps(
                after: .read(in: sandbox) ?? ProvisioningRecord(), in: testbed, progress: progress)
            if afterBoot { try await awaken(sandbox, progress: progress) }
            // Somebody is waiting, and the lab has had its minutes already: `settle` is enough.
            try await waitUntilHealthy(sandbox, within: .zero, progress: progress)
            for line in await PullingPods(of: manifest).warnings(in: testbed) { progress.note(line) }
        }
    }

    /// Runs the steps of `provision` that are left, and records how far they get.
    private func runSteps(after earlier: ProvisioningRecord, in testbed: Testbed, progress: BringUp)
        async throws
    {
        let complete = try ProvisioningRecord.complete(for: profile)
        let (skipped, view) = (earlier.stepsToSkip(of: complete), try profile.viewOfPlays(in: testbed))
        for (index, step) in profile.provisioners.enumerated() {
            guard index >= skipped else {
                progress.note("\(step.summary): done before")
                continue
            }
            try ProvisioningRecord(done: Array(complete.done.prefix(index))).write(in: testbed.sandbox)
            try await progress.step(step.summary) { try await step.provision(view, progress: progress) }
        }
        try complete.write(in: testbed.sandbox)
        try LeaveOut(of: manifest).keep(in: testbed, progress: progress)
    }

    private func waitUntilHealthy(_ sandbox: Sandbox, within deadline: Duration, progress: BringUp)
        async throws
    {
        try await progress.step("wait until the lab is healthy") {
            try await verifyHealthy(sandbox, deadline: deadline)
        }
    }

    func awaken(_ sandbox: Sandbox, progress: BringUp) async throws {
        let testbed = try profile.testbed(in: sandbox)
        try await OperatorHome.fill(in: testbed)
        do {
            try await profile.afterBoot.run(in: testbed)
        } catch let error as NotYet {
            throw DrillError("the profile's `afterBoot` failed", lastSeen: "\(error)")
        }
    }

    func handOver(_ sandbox: Sandbox) {}

    func verifyHealthy(_ sandbox: Sandbox, deadline: Duration) async throws {
        let testbed = try profile.testbed(in: sandbox)
        // Machines that go on from frozen memory are not awakened.
        try await OperatorHome.fill(in: testbed)
        // The provider's deadline already allows for the speed of its machines.
        let timeout = max(deadline, manifest.settle * testbed.slowdown)
        // A lab comes up before its probes are written. For a verdict, such a probe still fails.
        let written = profile.health.probes.filter {
            ($0.probe as? ShellCommand)?.script.hasPrefix("TODO") != true
        }
        do {
            _ = try await HealthCheck(probes: written).wait(in: testbed, within: timeout, together: false)
        } catch let error as Unhealthy {
            throw DrillError("the lab is not healthy after \(timeout.inWords)", lastSeen: "\(error)")
        }
    }
}

extension ProfileManifest {
    /// The machines' addresses, by the ones in production that they replace.
    var replacedAddresses: [String: String] {
        let pairs = machines.enumerated().flatMap { index, machine in
            machine.replaces.map { ($0, ManifestLab.address(index)) }
        }
        return Dictionary(pairs) { first, _ in first }
    }
}
