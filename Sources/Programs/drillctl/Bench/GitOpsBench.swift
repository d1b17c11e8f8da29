import Boundary
import DrillEngine
import DrillLab
import DrillManifest
import Evidence
import Foundation
import Machines
import Provisioning
import Watch

/// Measures the loop of a GitOps project: a restore, and good and bad saves of a ConfigMap in a copy of its root.
struct GitOpsBench {
    let environment: DrillEnvironment
    let gitOps: GitOps

    func report(runs: Int) async throws -> String {
        let fixture = try await environment.prepare()
        let base = try await fixture.builder.checkpoint()
        var deployments = Samples()
        var restores = Samples()
        var idle = ""
        for number in 1...runs {
            tell("restore \(number) of \(runs) …")
            var began = ContinuousClock.now
            let deployed = try await fixture.builder.restore(base, purpose: "bench", use: .visit)
            deployments.note(began.duration(to: .now))
            await deployed.close()
            began = .now
            let sandbox = try await fixture.builder.restore(fixture.checkpoint, purpose: "bench", use: .visit)
            restores.note(began.duration(to: .now))
            let cost: IdleCost? = try await sandbox.closing {
                number < runs ? nil : try await IdleCost(of: $0, over: .seconds(15))
            }
            if let cost {
                idle = "An idle sandbox takes \(hundredths(cost.cores)) cores and \(cost.memoryMB) MiB."
            }
        }
        let rows =
            try await [
                deployments.cells("restore of the base, and deployment"),
                restores.cells("restore of the saved lab"),
            ] + saves(runs)
        return [
            "Profile \(environment.profile.name) on \(environment.provider.name), \(Bench.hardware).",
            Table.markdown(["what", "times", "median", "best", "worst"], rows), idle,
        ].joined(separator: "\n\n")
    }

    /// A folder of the project in which Argo CD finds a new file.
    private var folder: String? {
        let top = environment.checkout.path
        return gitOps.roots.flatMap { ["\($0)/templates", $0] }.first {
            HostFiles.isFolder("\(top)/\($0)") && HostFiles.text("\(top)/\($0)/kustomization.yaml") == nil
        }
    }

    private func saves(_ count: Int) async throws -> [[String]] {
        guard let folder else {
            tell("saves are not measured, since no root is a chart or a plain folder")
            return []
        }
        let project = try await ScratchProject(copying: environment.checkout)
        defer { project.remove() }
        try project.link(
            environment.profile.profileFiles.clones, and: gitOps.archives, of: environment.checkout)
        let file = "\(project.checkout.path)/\(folder)/drillctl-bench.yaml"
        func save(_ data: String) throws {
            try HostFiles.write(
                "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: bench}\ndata: \(data)\n", to: file)
        }
        try save("{}")
        let copy = try DrillEnvironment(
            checkout: project.checkout, profile: project.checkout.profile(named: environment.profile.name),
            provider: environment.provider, say: tell)
        let pulled = try copy.profile.pulledImages.folder()
        defer { try? FileManager.default.removeItem(atPath: pulled) }
        let (events, sink) = AsyncThrowingStream<WatchEvent, any Error>.makeStream()
        return try await withThrowingTaskGroup(of: Void.self) { group in
            defer { group.cancelAll() }
            group.addTask {
                do {
                    try await WatchSession(copy, purpose: "bench", grace: .seconds(30)) {
                        if $0.isResult { sink.yield($0) }
                    }.run()
                } catch {
                    sink.finish(throwing: error)
                }
            }
            var results = events.makeAsyncIterator()
            // The first result is for the project before any save.
            _ = try await results.next()
            let kinds = [("a good save", true), ("a bad save", false), ("a good save after a bad one", true)]
            var samples = kinds.map { _ in Samples() }
            for number in 0..<count * kinds.count {
                let ((name, isGood), began) = (kinds[number % kinds.count], ContinuousClock.now)
                try save("{\(isGood ? "key" : "not a key"): '\(number)'}")
                guard let event = try await results.next() else { throw CancellationError() }
                samples[number % kinds.count].note(began.duration(to: .now))
                guard event.isHealthy == isGood else {
                    throw DrillError("\(name) got the wrong result", lastSeen: event.text.line)
                }
                tell(event.text.line ?? "")
            }
            return zip(kinds, samples).map { $1.cells("\($0.0), to its line") }
        }
    }
}
