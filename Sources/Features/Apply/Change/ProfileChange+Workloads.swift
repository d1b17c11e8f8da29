import Basics
import Boundary
import DrillLab
import DrillManifest
import EmbeddedPython
import FaultsAndProbes
import Foundation
package import Judges
package import Machines
import Provisioning

extension ProfileChange {
    package func applicationsWithOwedHooks(in sandbox: Sandbox) async throws -> [String] {
        try await HookSync(health: after.health)?.owed(after: files, in: after.testbed(in: sandbox)) ?? []
    }

    package func runHooks(of applications: [String], in sandbox: Sandbox) async throws {
        let hookSync =
            after.gitOps.map { HookSync(namespace: $0.settings.namespace) } ?? HookSync(health: after.health)
        try await hookSync?.sync(applications, in: after.testbed(in: sandbox), within: after.manifest.settle)
    }

    package func workloads(in sandbox: Sandbox) async throws -> WorkloadReading {
        try await WorkloadReading(in: before.testbed(in: sandbox))
    }

    package func replacePods(of names: [String], in sandbox: Sandbox) async throws {
        let testbed = try before.testbed(in: sandbox)
        let reading = try await WorkloadReading(in: testbed)
        try await reading.replacePods(of: names, in: testbed, within: after.manifest.settle)
        try await reading.awaitNewPods(of: names, in: testbed, within: after.manifest.settle)
    }

    package func objects(on place: String?, in sandbox: Sandbox) async throws -> ClusterObjects {
        let command = Python.command(
            running: Python.Components.cluster_objects, importing: ["cluster_api", "workloads"])
        let printed = try await before.testbed(in: sandbox)
            .output(
                of: command + [before.gitOps == nil ? "own" : "built-in"], on: place, timeout: .seconds(60))
        return try JSONDecoder().decode(ClusterObjects.self, from: Data(printed.utf8))
    }

    /// The faults with which the last rollout has begun and ended; nil unless the lab is a built-in cluster.
    func faults(in sandbox: Sandbox) throws -> ClusterFaults? {
        try after.gitOps?.faults(in: after.testbed(in: sandbox))
    }

    /// Tries some probes at once; one replica stands for the others.
    ///
    /// - Parameter isPatient: Whether a probe that fails gets three tries, as from the kubelet, and more while its
    ///   container may still be starting.
    package func trials(
        of probes: [WorkloadReading.Probe], on place: String?, in sandbox: Sandbox, isPatient: Bool = true
    ) async throws -> [WorkloadRecord.Trial] {
        let testbed = try before.testbed(in: sandbox)
        var names: Set<String> = []
        return try await withThrowingTaskGroup(of: WorkloadRecord.Trial.self) { group in
            for probe in probes where names.insert(probe.name).inserted {
                let deadline = ContinuousClock.now + min(.seconds(probe.secondsToStart), settling)
                group.addTask {
                    try await testbed.send(probe, from: place, until: isPatient ? deadline : nil)
                }
            }
            return try await group.reduce(into: []) { $0.append($1) }.sorted { $0.name < $1.name }
        }
    }
}

extension Testbed {
    /// Repeats a probe that fails until a deadline, and at least three times; without one, it is sent once.
    fileprivate func send(
        _ probe: WorkloadReading.Probe, from place: String?, until deadline: ContinuousClock.Instant?
    )
        async throws -> WorkloadRecord.Trial
    {
        var tries = 0
        while true {
            let trial = try await send(probe, from: place)
            tries += 1
            guard trial.hasFailed, let deadline, tries < 3 || .now < deadline else { return trial }
            try await Task.sleep(for: .seconds(1))
        }
    }

    /// The timeout is longer than the kubelet's, since a lab says nothing about how fast production is.
    private func send(_ probe: WorkloadReading.Probe, from place: String?) async throws
        -> WorkloadRecord.Trial
    {
        let seconds = probe.timeout + 10
        guard let command = probe.command else {
            let node = probe.node.flatMap { sandbox.machines[$0] == nil ? nil : $0 }
            let output = try await run(
                ["python3", "-IS", "-c", Python.Components.kubelet_probe, "\(seconds * slowdown)"],
                on: node ?? sandbox.machines.keys.min(), input: probe.request, timeout: .seconds(seconds + 15)
            )
            return .init(name: probe.name, error: output.error, wasTried: output.exit != 2)
        }
        let output = try await run(
            ["timeout", "\(seconds * slowdown)"] + command, on: place, timeout: .seconds(seconds + 15))
        return .init(name: probe.name, error: output.error)
    }
}

extension Testbed.Output {
    /// Without the ids and the layers that kubectl puts before the error of a command that cannot start.
    fileprivate var error: String? {
        guard exit != 0 else { return nil }
        return lastLine?.replacing(#/^.*unable to start container process: /#, with: "").asQuote
            ?? "it exits with \(exit)"
    }
}
