import Boundary
import DrillEngine
import DrillManifest
import EmbeddedPython
import Foundation
package import Judges
import LabComponents
package import Machines
import ManifestRuntime

extension ProfileChange {
    package func applicationsWithOwedHooks(in sandbox: Sandbox) async throws -> [String] {
        try await HookSync(health: after.health)?.owed(after: files, in: after.testbed(in: sandbox)) ?? []
    }

    package func runHooks(of applications: [String], in sandbox: Sandbox) async throws {
        try await HookSync(health: after.health)?
            .sync(applications, in: after.testbed(in: sandbox), within: after.manifest.settle)
    }

    package func workloads(in sandbox: Sandbox) async throws -> WorkloadReading {
        let testbed = try before.testbed(in: sandbox)
        for place in [String?.none] + sandbox.machines.keys.sorted() {
            let printed = try await testbed.output(
                of: ["python3", "-IS", "-"], on: place, input: Python.Components.workloads,
                timeout: .seconds(60))
            if var reading = try JSONDecoder().decode(WorkloadReading?.self, from: Data(printed.utf8)) {
                reading.place = place
                return reading
            }
        }
        throw DrillError("neither the operator's side nor a machine has kubectl and a kubeconfig")
    }

    package func replacePods(of deployments: [String], in sandbox: Sandbox) async throws {
        let testbed = try before.testbed(in: sandbox)
        let reading = try await workloads(in: sandbox)
        let limit = after.manifest.settle
        for step in [["restart"], ["status", "--timeout=\(settling.components.seconds)s"]] {
            for name in deployments.map({ $0.split(separator: "/") }) {
                try await testbed.output(
                    of: reading.kubectl + ["--namespace=\(name[0])", "rollout"] + step + [
                        "deployment/\(name[1])"
                    ],
                    on: reading.place, timeout: limit + .seconds(15))
            }
        }
    }

    /// A probe that fails gets three tries, as from the kubelet, and more while its container may still be starting.
    package func trial(of probe: WorkloadReading.Probe, on place: String?, in sandbox: Sandbox) async throws
        -> WorkloadRecord.Trial
    {
        let testbed = try before.testbed(in: sandbox)
        let timeToStart = Duration.seconds(probe.secondsToStart)
        let deadline = ContinuousClock.now + min(timeToStart, settling)
        var tries = 0
        while true {
            let trial = try await testbed.send(probe, from: place)
            tries += 1
            guard trial.hasFailed, tries < 3 || .now < deadline else { return trial }
            try await Task.sleep(for: .seconds(1))
        }
    }
}

extension Testbed {
    /// The timeout is longer than the kubelet's, since a lab says nothing about how fast production is.
    fileprivate func send(_ probe: WorkloadReading.Probe, from place: String?) async throws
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
        return lastLine?.replacing(#/^.*unable to start container process: /#, with: "")
            ?? "it exits with \(exit)"
    }
}
