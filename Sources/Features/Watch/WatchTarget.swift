import Basics
import DrillEngine
import DrillLab
import DrillManifest
import Evidence
import FaultsAndProbes
import Machines
import Provisioning
import Synchronization

/// The sandbox to which `drillctl watch` applies one save, with the profile as it is after that save.
final class WatchTarget: ChangeTarget {
    let sandbox: Sandbox
    let profile: Profile
    let fixture: DrillFixture
    private let renewal: PodRenewal
    private let losses: LossWatch
    private let notes = Mutex<[String]>([])

    /// Steps that end sooner than this print nothing of their own.
    private static let quietFor = Duration.seconds(10)

    init(
        sandbox: Sandbox, profile: Profile, fixture: DrillFixture, renewal: PodRenewal, losses: LossWatch
    ) {
        self.sandbox = sandbox
        self.profile = profile
        self.fixture = fixture
        self.renewal = renewal
        self.losses = losses
    }

    var remarks: [String] { notes.withLock(\.self).map(redact) }

    var settle: Duration { profile.manifest.settle * sandbox.provider.slowdown }

    func names(for files: Set<String>) -> [String] {
        (files.contains(where: profile.isSourceOfImage) ? ["build"] : []) + rollout(files).names
    }

    func hasProbes(for files: Set<String>) -> Bool {
        files.contains(profile.manifestFile) || !rollout(files).isEmpty
    }

    func apply(_ files: Set<String>) async throws {
        let began = ContinuousClock.now
        let progress = BringUp(timings: fixture.environment.timings) { [self] line in
            if began.duration(to: .now) > Self.quietFor { fixture.environment.say(redact(line)) }
        }
        if profile.gitOps != nil, files.contains(profile.manifestFile) {
            try await profile.openDownloads(in: sandbox)
        }
        async let oldSettings: Void = renewal.beginSave(in: profile.testbed(in: sandbox))
        await losses.beginSave(of: profile, in: sandbox)
        try await oldSettings
        try await redactingErrors {
            let built = try await profile.withImages(from: fixture.environment.cache, progress: progress)
            try await rollout(files, in: built).apply(in: sandbox, progress: progress)
        }
    }

    func becomesHealthy(after files: Set<String>, within timeout: Duration) async throws {
        try await redactingErrors {
            notes.withLock { $0 = [] }
            try await checkHealth(after: files, within: timeout)
            // Only now are the edited settings sure to be in the cluster.
            let renewed = try await renewal.renew(in: profile.testbed(in: sandbox), within: timeout)
            if renewed.hasReplaced { try await checkHealth(after: files, within: timeout) }
            notes.withLock { $0 = ($0 + renewed.notes).distinct }
        }
    }

    private func checkHealth(after files: Set<String>, within timeout: Duration) async throws {
        if let gitOps = profile.gitOps {
            try await follow(gitOps, grace: timeout)
            let progress = BringUp(timings: fixture.environment.timings, say: fixture.environment.say)
            try await profile.provisionOnce(in: sandbox, progress: progress)
        }
        // An edit of the manifest may have changed any probe, so check all of them.
        if files.contains(profile.manifestFile), profile.gitOps == nil {
            _ = try await profile.system(in: sandbox).becomesHealthy(within: timeout)
        } else {
            _ = try await rollout(files).becomesHealthy(in: sandbox, within: timeout)
        }
    }

    func logs(for files: Set<String>) async -> String? {
        let refused = profile.gitOps == nil ? [] : await profile.refusedDownloads(in: sandbox)
        let lines =
            [await rollout(files).logs(in: sandbox)].compactMap(\.self)
            + refused.suffix(4).map { redact("the sandbox \($0)") }
        return lines.isEmpty ? nil : lines.joined(separator: "\n")
    }

    /// Waits for the deployment; errors count after `grace`, but a rollout that is only slow has until `settle`.
    private func follow(_ gitOps: GitOps, grace: Duration) async throws {
        let isFirstLook = grace < settle
        let deadline = ContinuousClock.now + (isFirstLook ? .zero : grace)
        while true {
            let findings = try await gitOps.follow(
                .save, in: profile.testbed(in: sandbox), grace: isFirstLook ? grace : nil, within: settle
            ) {
                if isFirstLook { fixture.environment.say(redact($0).withoutControls) }
            }
            let found = try await losses.judge(profile, in: sandbox, version: findings.version)
            let remarks = findings.notes + found.notes
            if found.losses.isEmpty { return notes.withLock { $0 += remarks } }
            guard .now < deadline else { throw DrillError((found.losses + remarks).joined(separator: "\n")) }
            // The user may still put it right by hand.
            try await Task.sleep(for: SaveQueue.slowCheck)
        }
    }

    private func rollout(_ files: Set<String>, in built: Profile? = nil) -> Rollout {
        let mayRename = !profile.imageSources.isEmpty && files.contains(profile.manifestFile)
        return Rollout(
            of: files.sorted(), in: built ?? profile,
            hasNewImages: mayRename || files.contains(where: profile.isSourceOfImage),
            isWatched: true)
    }

    private func redactingErrors(_ body: () async throws -> Void) async throws {
        do { try await body() } catch { throw DrillError(redact("\(error)")) }
    }

    /// The secret store is read each time, since a step may have added to it.
    private func redact(_ text: String) -> String {
        let redactor = try? fixture.redactor().adding(profile.secrets(in: sandbox.safe))
        return redactor?.redact(text) ?? "not shown, since the secrets in \(sandbox.safe) cannot be read"
    }
}
