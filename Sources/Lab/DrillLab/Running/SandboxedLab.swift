import Boundary
import DrillManifest
import Evidence
import FaultsAndProbes
package import Machines
import Operator
import Provisioning
import Runbooks
import Surveys

/// The lab that a profile describes, in one sandbox.
struct SandboxedLab: RunningLab {
    let profile: Profile
    let testbed: Testbed
    /// After a change was applied, the profile that the lab was built from; its stores and surveys are still the ones used.
    var base: Profile?
    let lasting = LastingFaults()
    let backups = BackupMounts()

    var sandbox: Sandbox { testbed.sandbox }

    /// Whether the sandbox has only the operator's side, as for a change that is reviewed and not applied.
    private var isOperatorAlone: Bool { sandbox.machines.isEmpty }

    var stores: Stores {
        if isOperatorAlone { return Stores(clients: [], authority: "/dev/null", timeout: .zero) }
        var stores = Stores(
            clients: (base ?? profile).stores.map { $0.slowed(by: testbed.slowdown) },
            authority: profile.manifest.operatorSide.authority ?? "/dev/null",
            timeout: .seconds(45) * testbed.slowdown)
        stores.environment = profile.operatorSide.environment
        return stores
    }

    func operatorRoot(isDrilled: Bool) throws -> OperatorRoot {
        try profile.operatorSide.testbed(in: sandbox, slowdown: testbed.slowdown, isDrilled: isDrilled)
            .with { $0.mounts += backups.mounts }.root
    }

    func scenario(of one: DrillCase) throws -> Scenario {
        guard let found = profile.cases.first(where: { $0.declared == one }) else {
            throw DrillError("profile \(profile.name) has no case \"\(one.name)\" of \(one.drill)")
        }
        let entry = found.entry
        let settle = profile.manifest.settle * testbed.slowdown
        var scenario = Scenario(fault: ManifestFault(of: found, in: self)) {
            if let seen = try? await profile.health.repeated.check(in: testbed) { return seen }
            return try await becomesHealthy(within: settle)
        }
        if !found.backup.isEmpty {
            scenario.backup = .init(
                stores: entry.allowedLoss, productionInterval: profile.manifest.production.backupEvery
            ) { try await found.backup.run(in: testbed) }
        }
        if profile.runbookSettings.mustReport {
            scenario.mustReport = entry.mustReport
        }
        scenario.expect = { try await found.expect.wait(in: testbed, within: settle) }
        scenario.healsItself = one.healsItself
        found.complete(&scenario, in: self)
        return scenario
    }

    func becomesHealthy(within timeout: Duration) async throws -> [String: String] {
        try await profile.health.wait(in: testbed, within: timeout)
    }

    func isStillHealthy() async -> Bool { (try? await profile.health.repeated.check(in: testbed)) != nil }

    func probeWithoutMachine() async throws -> (probe: String, machine: String)? {
        let off = try await sandbox.askEveryMachine { await $0.isOn }.filter { !$1 }.keys.sorted()
        for (name, probe) in profile.health.probes {
            let needed =
                off.count == sandbox.machines.count
                ? off : off.filter { (probe as? any MachineProbe)?.needs($0) == true }
            guard let machine = needed.first, (try? await probe.check(in: testbed)) == nil else { continue }
            try Task.checkCancellation()
            return (name, machine)
        }
        return nil
    }

    func pendingPods(since seconds: Double) async -> [String] {
        guard profile.gitOps != nil else { return [] }
        let said = try? await testbed.output(of: [GitOps.program, "pending", "\(seconds)"])
        return said?.split(separator: "\n").map(String.init) ?? []
    }

    func likelyCauses(of failure: String, since seconds: Double) async -> [String] {
        guard profile.gitOps != nil else { return [] }
        let said = try? await testbed.output(of: [GitOps.program, "explain", "\(seconds)"], input: failure)
        return said?.split(separator: "\n").map(String.init) ?? []
    }

    var probes: [(name: String, check: @Sendable () async throws -> Void)] {
        let testbed = testbed.with { $0.environment[GitOps.withoutRefresh] = "1" }
        return profile.health.repeated.probes.map { name, probe in
            (
                name,
                {
                    _ = try await KubernetesConnection.shared(in: testbed) {
                        try await probe.check(in: testbed)
                    }
                }
            )
        }
    }

    func services(since seconds: Double, onlyDeaths: Bool) async throws -> [Service] {
        try await testbed.services(since: seconds, onlyDeaths: onlyDeaths)
    }

    func brokenServices(since seconds: Double) async -> [BrokenService] {
        await testbed.brokenServices(since: seconds)
    }

    func remadeFiles(in trial: RemakeTrial) async throws -> Set<String> {
        try await testbed.remadeFiles(in: trial)
    }

    func perform(_ restart: PlainRestart) async throws {
        for command in restart.commands {
            _ = try await testbed.output(of: command.words, on: command.machine, timeout: .seconds(600))
        }
    }

    func memoryPeaks() async throws -> [String: Double] { try await testbed.memoryPeaks() }

    func survey(withData: Bool, after earlier: LabSurvey?) async throws -> LabSurvey {
        try await testbed.survey(of: base ?? profile, withData: withData, after: earlier)
    }

    func places(of secrets: [String: String]) async throws -> SecretPlaces {
        try await sandbox.givingWay { try await testbed.places(of: secrets) }
    }

    func traces(after first: LabSurvey) async -> LabSurvey {
        await testbed.traces(of: profile.manifest, after: first)
    }

    func restart() async throws -> [String] {
        let machines = try await sandbox.runningMachines()
        // A boot may take longer than a repair, for which `settle` was chosen.
        let timeout = (profile.manifest.settle + .seconds(30)) * testbed.slowdown
        try await sandbox.givingWay {
            if (base ?? profile).isBaseOfChange {
                return try await restartAroundChange(machines, within: timeout)
            }
            try await sandbox.restart(machines, slowdown: testbed.slowdown) {
                try await profile.afterBoot.run(in: testbed)
            }
            _ = try await becomesHealthy(within: timeout)
        }
        return machines
    }

    /// Reboots while a change is judged; a person is waiting, so it gives up once a service is certain to stay broken.
    private func restartAroundChange(_ machines: [String], within timeout: Duration) async throws {
        async let earlier = try? services(since: [Service].memory, onlyDeaths: true)
        let running = try await RunningUnits(in: testbed)
        let watch = await BrokenServiceWatch(of: self, ignoring: earlier?.restless ?? [])
        try await sandbox.restart(machines, slowdown: testbed.slowdown) {
            try await watch.during { try await profile.afterBoot.run(in: testbed) }
        }
        try await watch.during { try await running.awaitBoot(of: self, within: timeout) }
    }

    func baseline() async throws -> Baseline { try await Baseline(of: profile.baseline, in: testbed) }

    func change(since baseline: Baseline) async throws -> String? {
        try await baseline.change(in: profile.operatorSide.testbed(in: sandbox, slowdown: testbed.slowdown))
    }

    var manualSteps: ManualSteps {
        var steps = ManualSteps(in: sandbox) { machine in
            try await profile.operatorSide.introduce(machine, in: testbed)
            try await profile.giveImages(toNew: machine.name, in: testbed)
        }
        steps.repair = lasting.repair
        return steps
    }

    func status() async -> String {
        do { return try await profile.health.check(in: testbed).inOneLine } catch { return "\(error)" }
    }

    func lastLogs() async -> [JournalEntry.Logged] {
        if isOperatorAlone { return [] }
        // Logins are left out: a step that waits makes hundreds, and the transcript has them.
        async let ofMachines = sandbox.lastLogs(
            by: #"""
                journalctl --lines 3000 --no-pager --no-hostname --output short-iso |
                    awk '/^[^ ]/ { skip = $2 ~ /^(sshd|sshd-session|sudo|qemu-ga)\[/ } !skip' | tail -n 300
                """#)
        async let ofServices = testbed.serviceLogs()
        return await ownLogs() + refusals() + ofServices + ofMachines
    }

    /// The downloads and host names that the sandbox has refused, as a log.
    private func refusals() async -> [JournalEntry.Logged] {
        guard let lines = await (try? Downloads(of: profile.manifest))?.refusals(in: sandbox), !lines.isEmpty
        else { return [] }
        let hint = "During a drill, only the hosts under `downloads.duringDrills` are reachable."
        var log = JournalEntry.Logged(
            machine: "the sandbox", text: (lines.suffix(50) + [hint]).joined(separator: "\n"))
        log.of = "What was refused"
        return [log]
    }

    /// What the manifest's own `logs` command prints, whatever its exit status.
    private func ownLogs() async -> [JournalEntry.Logged] {
        guard let command = profile.logs ?? profile.changes.compactMap(\.logs).first else { return [] }
        let output = try? await command.run(in: testbed, timeout: .seconds(30))
        var log = JournalEntry.Logged(
            machine: command.machine ?? "the operator's side",
            text: output.map { $0.stdout + $0.stderr } ?? "it gave no answer in time")
        log.of = "The output of \(command.summary)"
        return [log]
    }
}

extension Profile {
    /// The lab that was built from `base`, checked with the probes of this profile.
    package func system(in sandbox: Sandbox, changedFrom base: Profile) throws -> any RunningLab {
        SandboxedLab(profile: self, testbed: try testbed(in: sandbox), base: base)
    }
}
