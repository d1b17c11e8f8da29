import Boundary
package import DrillManifest
import Evidence
import FaultsAndProbes
package import Machines
package import Provisioning
import StrictYAML

/// An entry of a manifest's `changes`, with its steps decoded.
package struct ManifestChange: Sendable {
    package let entry: ProfileManifest.ChangeEntry
    let steps: [any Provisioner]
    let logs: ShellCommand?

    init(_ entry: ProfileManifest.ChangeEntry, components: Components) throws {
        self.entry = entry
        steps = try entry.apply.flatMap { try components.provisioners($0) }
        logs = try entry.logs.map { try ShellCommand($0.mapping(keys: ShellCommand.keys), components) }
    }
}

/// The steps that apply some edited files to a running lab, in the way that production would apply them.
package struct Rollout: Sendable {
    private struct Stage {
        let name: String
        let files: [String]
        let steps: [any Provisioner]
        let probes: [String]
        let logs: ShellCommand?
        var outage = ProfileManifest.ChangeEntry.usualOutage
        var isProvisioning = false
    }

    private let profile: Profile
    private let files: [String]
    private let stages: [Stage]
    /// Whether the downloads are open already.
    private let hasDownloads: Bool
    package let hasNewImages: Bool

    /// Finds the entry of `changes` for each file; a file without one reruns all of `provision`, if plays could read it.
    ///
    /// - Parameters:
    ///   - files: The edited, new and deleted files, relative to the profile's files.
    ///   - provisions: Whether `provision` is needed whatever the files are.
    ///   - hasNewImages: Whether the profile's images may differ from the lab's.
    ///   - isWatched: Whether it is for `watch`, which opens the downloads of a GitOps lab and follows its rollout itself.
    package init(
        of files: [String], in profile: Profile, provisions: Bool = false, hasNewImages: Bool = false,
        isWatched: Bool = false
    ) {
        self.profile = profile
        self.files = files
        self.hasNewImages = hasNewImages
        hasDownloads = isWatched && profile.gitOps != nil
        let owned = Dictionary(grouping: files) { file in profile.changes.firstIndex { $0.entry.covers(file) }
        }
        var stages = profile.changes.enumerated().compactMap { index, change in
            owned[index].map {
                Stage(
                    name: change.entry.name, files: $0, steps: change.steps, probes: change.entry.probes,
                    logs: change.logs ?? profile.logs, outage: change.entry.outage)
            }
        }
        let inputs = ProvisioningInputs(of: profile)
        let others = owned[nil, default: []].filter {
            profile.profileFiles.clone(having: $0) != nil || inputs.includes($0)
        }
        if let gitOps = profile.gitOps {
            let step = Deployment(gitOps: gitOps, settle: isWatched ? nil : profile.manifest.settle)
            let probes = profile.health.probes.map(\.name).filter { $0 != GitOps.probe }
            stages.append(
                Stage(name: step.summary, files: files, steps: [step], probes: probes, logs: profile.logs))
        } else if provisions || !others.isEmpty {
            // The disks of a running lab are there already.
            let steps = profile.provisioners.filter { !($0 is LoopDisks) }
            stages.append(
                Stage(
                    name: "provision again", files: others, steps: steps,
                    probes: profile.health.probes.map(\.name), logs: profile.logs, isProvisioning: true))
        }
        if hasNewImages, profile.gitOps == nil {
            let images = DockerImages(profile.images, namedIn: profile.profileFiles)
            func stage(_ step: DockerStep) -> Stage {
                Stage(
                    name: step.summary, files: [], steps: [step], probes: profile.health.probes.map(\.name),
                    logs: profile.logs)
            }
            // The user's own steps may start the new containers, as production's would.
            stages = [stage(.load(images))] + stages + [stage(.replace(images))]
        }
        self.stages = stages
    }

    /// The names of the stages, in order.
    package var names: [String] { stages.map(\.name) }
    /// The edited files that one of the stages applies.
    package var appliedFiles: [String] { stages.flatMap(\.files) }
    /// Whether nothing needs to be done.
    package var isEmpty: Bool { stages.isEmpty }
    /// How long a store may go without acknowledging a write meanwhile.
    package var allowedOutage: Duration {
        stages.map(\.outage).max() ?? ProfileManifest.ChangeEntry.usualOutage
    }

    /// Copies the edited files to the operator's side, and returns the testbed in which commands see them.
    package func deliver(to sandbox: Sandbox) async throws -> Testbed {
        let testbed = try profile.testbed(in: sandbox)
        if profile.manifest.files.tree != nil {
            try await profile.update(files, in: testbed)
        }
        return testbed
    }

    /// Runs the steps.
    ///
    /// - Parameter delivered: Is called when the files are there, and no step has run yet.
    /// - Throws: The error of the first that fails, without secrets.
    package func apply(
        in sandbox: Sandbox, downloads: Bool = true, progress: BringUp,
        delivered: (Testbed) -> Void = { _ in }
    ) async throws {
        let testbed = try await deliver(to: sandbox)
        delivered(testbed)
        guard !isEmpty else { return }
        guard downloads, !hasDownloads else { return try await runStages(in: testbed, progress: progress) }
        try await Downloads(of: profile.manifest).offer(in: testbed, progress: progress) {
            try await runStages(in: $0, progress: progress)
        }
    }

    private func runStages(in testbed: Testbed, progress: BringUp) async throws {
        for stage in stages {
            let own = try (stage.isProvisioning ? profile.viewOfPlays(in: testbed) : testbed).with {
                $0.environment["CHANGED"] = stage.files.joined(separator: "\n")
            }
            try await progress.step(stage.name) {
                for step in stage.steps { try await step.provision(own, progress: progress) }
            }
        }
    }

    /// Waits for the probes that the entries name, and returns what each saw.
    ///
    /// - Throws: `Unhealthy` with those that do not hold when the time is over.
    package func becomesHealthy(in sandbox: Sandbox, within timeout: Duration) async throws
        -> [String: String]
    {
        let named = Set(stages.flatMap(\.probes))
        return try await HealthCheck(probes: profile.health.probes.filter { named.contains($0.name) })
            .wait(in: profile.testbed(in: sandbox), within: timeout)
    }

    /// What the entries' `logs` commands print, without secrets; nil if that is nothing.
    package func logs(in sandbox: Sandbox) async -> String? {
        guard let testbed = try? profile.testbed(in: sandbox),
            let redactor = try? Redactor(profile.secrets(in: sandbox.safe))
        else { return nil }
        var printed = ""
        for command in stages.compactMap(\.logs) { printed += (try? await command.output(in: testbed)) ?? "" }
        return printed.isEmpty ? nil : redactor.redact(printed)
    }
}
