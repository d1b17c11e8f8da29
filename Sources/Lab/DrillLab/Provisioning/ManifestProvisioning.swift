import Boundary
import DrillManifest
import Evidence
import FaultsAndProbes
import Foundation
import Machines
import Provisioning
import Runbooks

/// How a manifest's machines are made, provisioned and brought back after a boot.
struct ManifestProvisioning: LabRecipe {
    let profile: Profile
    let plan: LabPlan
    /// The probes that must succeed once the machines are provisioned.
    var probes: [(name: String, probe: any Probe)]
    private var manifest: ProfileManifest { profile.manifest }

    /// - Parameter snapshot: The copy of a user's files that sandboxes see.
    init(_ profile: Profile, snapshot: CacheEntry? = nil) {
        self.profile = profile
        probes = profile.health.probes
        let entries = profile.manifest.machines
        let machines = entries.enumerated().map { index, entry in
            var spec = MachineSpec(
                name: entry.name, address: ProfileManifest.address(ofMachine: index),
                hardwareAddress: String(format: "52:54:00:4d:00:%02x", index + 1), memoryMB: entry.memoryMB)
            spec.cpus = entry.cpus
            return spec
        }
        let furtherMB = entries.map { $0.disks.reduce(0) { $0 + $1.sizeMB } }
        var plan = LabPlan(
            profile: profile.name, folder: snapshot.map { "\($0.path)/files" } ?? profile.folder,
            machines: machines,
            diskMB: profile.manifest.image.diskMB + (furtherMB.max() ?? 0))
        plan.folderEntry = snapshot
        let bootsByRunbook = profile.afterBoot.contains { $0 is SectionAction }
        plan.runbook = bootsByRunbook ? nil : profile.manifest.runbook.path
        plan.playsNeedVMs = !profile.needs.isEmpty
        if profile.manifest.base == BuiltInBase.threeNodes { plan.sharedFolder = BuiltInBase.volumes }
        for (entry, machine) in zip(entries, machines) {
            for alias in entry.aliases {
                if alias.hasPrefix("*") {
                    plan.wildcards[alias] = machine.address
                } else {
                    plan.names[alias] = machine.address
                }
            }
        }
        // Add these as wildcards, which only the resolver knows and no checkpoint has; a bucket may be a subdomain.
        plan.wildcards.merge(profile.manifest.serversBeside.filter { !$0.key.isAddress }) { own, _ in own }
        plan.production = profile.networks
        self.plan = plan
    }

    var provisioningSettings: String { ProvisioningInputs(of: profile).settings }
    var provisioningInputs: [String: String] { ProvisioningInputs(of: profile).paths }

    func serve(at site: Site) async throws -> (any SiteService)? {
        let network = try await Downloads(of: manifest).serve(at: site)
        // The base's checkpoint is the same for every project, so it is built without a project's buckets.
        if manifest.gitOps == nil || site.isRestored { try await network.serve(manifest.buckets) }
        return network
    }

    func savedSteps() throws -> [String] { try profile.digestsOfSavedSteps() }

    func provision(_ sandbox: Sandbox, progress: BringUp) async throws {
        try await provision(sandbox, with: profile.provisioners.indices, progress: progress)
    }

    func provision(_ sandbox: Sandbox, step number: Int, progress: BringUp) async throws {
        let ends = (0..<profile.savedSteps.count).map { profile.steps[...$0].flatMap(\.provisioners).count }
        let bounds = [0] + ends + [profile.provisioners.count]
        try await provision(sandbox, with: bounds[number]..<bounds[number + 1], progress: progress)
    }

    /// Runs some of the profile's provisioners; after the last of all, the lab must become healthy.
    private func provision(_ sandbox: Sandbox, with part: Range<Int>, progress: BringUp) async throws {
        let testbed = try profile.testbed(in: sandbox)
        try await OperatorHome.fill(in: testbed)
        if part.lowerBound == 0 {
            try await profile.operatorSide.introduceAll(in: testbed)
            try await profile.dockerImages?.deliver(to: sandbox.machines.keys, in: testbed)
        }
        try WayIn.leave(to: profile.system(in: sandbox))
        // The wait for a healthy lab is included, because images are still being pulled when the plays end.
        try await Downloads(of: manifest).offer(in: testbed, progress: progress) { testbed in
            if part.lowerBound > 0 { try await waitUntilBooted(testbed) }
            try await run(part, in: testbed, progress: progress)
            guard part.upperBound == profile.provisioners.count else {
                return try await OperatorHome.keep(in: testbed)
            }
            try await ProgramList(of: manifest).record(in: testbed)
            try await OperatorHome.keep(in: testbed)
            try await testbed.output(of: ["chmod", "-R", "u=rwX,go=", "/safe"])
            try await waitUntilHealthy(sandbox, within: .seconds(300) * testbed.slowdown, progress: progress)
            for line in await PullingPods(of: manifest).warnings(in: testbed) { progress.note(line) }
        }
    }

    /// Resumes provisioning on the machines of a failed build; `afterBoot` says that it failed after a cold boot.
    func resume(_ sandbox: Sandbox, afterBoot: Bool, progress: BringUp) async throws {
        try WayIn.leave(to: profile.system(in: sandbox))
        try await Downloads(of: manifest).offer(in: profile.testbed(in: sandbox), progress: progress) {
            testbed in
            let earlier = ProvisioningRecord.read(in: sandbox) ?? ProvisioningRecord()
            let skipped = try earlier.stepsToSkip(of: .complete(for: profile))
            for step in profile.provisioners[..<skipped] { progress.note("\(step.summary): done before") }
            try await run(skipped..<profile.provisioners.count, in: testbed, progress: progress)
            if afterBoot { try await awaken(sandbox, progress: progress) }
            // Wait only for `settle`: a person is waiting, and the lab has already had minutes to start.
            try await waitUntilHealthy(sandbox, within: .zero, progress: progress)
            for line in await PullingPods(of: manifest).warnings(in: testbed) { progress.note(line) }
        }
    }

    /// Runs some of the profile's provisioners, and records how far they get.
    private func run(_ part: Range<Int>, in testbed: Testbed, progress: BringUp) async throws {
        let complete = try ProvisioningRecord.complete(for: profile)
        // The step of each provisioner; nil for those that run before the manifest's own steps.
        let owners: [ProvisioningStep?] = profile.steps.flatMap { step in step.provisioners.map { _ in step }
        }
        let steps = Array(repeating: nil, count: profile.provisioners.count - owners.count) + owners
        for index in part {
            let provisioner = profile.provisioners[index]
            let step = steps[index]
            try ProvisioningRecord(done: Array(complete.done.prefix(index))).write(in: testbed.sandbox)
            let view = try profile.viewOfPlays(in: testbed, for: step)
            do {
                try await progress.step(provisioner.summary) {
                    try await provisioner.provision(view, progress: progress)
                }
            } catch let error as DrillError {
                throw step?.explaining(
                    error, among: ProvisioningInputs(of: profile).all + profile.filesOfClones)
                    ?? error
            }
        }
        if part.upperBound == profile.provisioners.count { try complete.write(in: testbed.sandbox) }
        try InstalledFiles(in: testbed.sandbox).keep()
        try LeaveOut(of: manifest).keep(in: testbed, progress: progress)
    }

    /// Waits for the boot to end, because a step that follows a saved one expects the earlier steps' services to run.
    private func waitUntilBooted(_ testbed: Testbed) async throws {
        try await testbed.sandbox.everyMachine { machine in
            // Ignore the result: the health check judges units that have failed or that wait for a later step.
            _ = try await testbed.run(
                ["timeout", "120", "systemctl", "is-system-running", "--wait"], on: machine.name,
                timeout: .seconds(150))
        }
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
            try await BootReads(of: sandbox).record { try await profile.afterBoot.run(in: testbed) }
        } catch let error as NotYet {
            throw DrillError("the profile's `afterBoot` failed", lastSeen: "\(error)")
        }
    }

    func handOver(_ sandbox: Sandbox) {}

    func verifyHealthy(_ sandbox: Sandbox, deadline: Duration) async throws {
        let testbed = try profile.testbed(in: sandbox)
        // Fill the home here too, because `awaken` is not called for machines that resume from saved memory.
        try await OperatorHome.fill(in: testbed)
        // The provider's deadline already allows for the speed of its machines.
        let timeout = max(deadline, manifest.settle * testbed.slowdown)
        // Skip probes that are still a TODO, so that a new lab can come up. In a drill they still fail.
        let written = probes.filter {
            ($0.probe as? ShellCommand)?.script.hasPrefix("TODO") != true
        }
        do {
            // Load the survey's readers meanwhile: the last probes mostly wait, and leave a processor free.
            async let readers: Void =
                sandbox.site.isRestored && testbed.slowdown == 1 ? testbed.loadReaders() : ()
            _ = try await HealthCheck(probes: written).wait(in: testbed, within: timeout, together: false)
            await readers
        } catch let error as Unhealthy {
            let units = await (try? Redactor(profile.secrets(in: sandbox.safe)))?.redact(
                testbed.failedUnits())
            throw DrillError(
                "the lab is not healthy after \(timeout.inWords)", lastSeen: "\(error)\(units ?? "")")
        }
    }
}
