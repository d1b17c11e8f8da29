import Boundary
package import DrillEngine
import DrillLab
import DrillManifest
import DrillRunner
import Evidence
import Foundation
import Machines
import Provisioning

/// One `drillctl watch`: a sandbox that this process owns, and the loop that hands it saved files.
package final class WatchSession {
    private let fixture: DrillFixture
    private let purpose: String
    private let report: @Sendable (WatchEvent) -> Void
    private let queue: SaveQueue
    private let drills: RunbookDrills
    private let renewal = PodRenewal()
    private let losses = LossWatch()
    private var watcher: FileWatcher
    private var sandbox: Sandbox
    /// The profile that the checkpoint was built from, and the last one that could be read.
    private let first: Profile
    private var profile: Profile
    /// What each file held at the start.
    private let original: [String: String]
    /// The files that were saved while the profile could not be read.
    private var held: Set<String> = []

    /// Brings the lab up; ``run()`` must follow, which ends it.
    ///
    /// - Parameters:
    ///   - purpose: What `drillctl list` says of the sandbox.
    ///   - grace: How long the probes may fail after a change before it is called unhealthy.
    package init(
        _ environment: DrillEnvironment, purpose: String, grace: Duration,
        report: @escaping @Sendable (WatchEvent) -> Void
    ) async throws {
        let profile = try environment.profileForChanges()
        first = profile
        self.profile = profile
        self.purpose = purpose
        self.report = report
        // Start watching before the lab is built, so that files saved during the build are applied afterwards.
        let watcher = try FileWatcher(locate: profile.profileFiles.hostPath, list: profile.watchedFiles)
        self.watcher = watcher
        original = watcher.files.reduce(into: [:]) { $0[$1] = Self.content(of: watcher.path(of: $1)) }
        let runbook = try? profile.runbook()
        var environment = environment
        environment.savesDeployment = false
        fixture = try await environment.prepare()
        queue = SaveQueue(grace: grace * environment.provider.slowdown, report: report)
        drills = RunbookDrills(settled: runbook, fixture: fixture, report: report)
        let began = ContinuousClock.now
        let saved = try await Self.openSaved(fixture, purpose: purpose, report: report)
        sandbox = if let saved { saved } else { try await Self.open(fixture, purpose: purpose) }
        guard let gitOps = profile.gitOps else {
            report(WatchEvent(sandbox.id, .ready(profile: profile.name), since: began))
            await drills.wantSpare(for: profile)
            return
        }
        let skipped = gitOps.skipped.isEmpty ? "" : " except \(gitOps.skipped.joined(separator: ", "))"
        let doing = saved == nil ? "; deploying" : ", from the saved lab; checking"
        report(
            WatchEvent(
                sandbox.id, .note("up with profile \(profile.name)\(doing) all Applications\(skipped) …")))
        await queue.take(.init(files: [profile.manifestFile], time: began), to: lab)
    }

    /// Watches until the task is cancelled or the lab is lost, and then ends all that it has started.
    package func run() async throws {
        do {
            while true {
                try await Task.sleep(for: FileWatcher.interval)
                guard sandbox.namespace.isOpen else {
                    throw DrillError(
                        "the sandbox \(sandbox.id) has stopped unexpectedly",
                        next: "run `drillctl watch` again")
                }
                if let save = watcher.poll() { await take(save) }
                await drills.tendSpare(isLabBusy: queue.isBusy)
                if let request = RestoreRequest.take(from: sandbox.folder) { try await restore(for: request) }
            }
        } catch {
            await queue.stop()
            await drills.stop()
            await sandbox.close()
            throw error
        }
    }

    private static func open(_ fixture: DrillFixture, purpose: String) async throws -> Sandbox {
        let sandbox = try await GitOps.$isWatched.withValue(true) {
            try await fixture.builder.restore(fixture.checkpoint, purpose: purpose, use: .visit)
        }
        return try await leavingWayIn(to: sandbox, of: fixture)
    }

    /// Restores the lab that `up` or `run` has deployed from the same files; nil if there is none, or if it is not healthy.
    private static func openSaved(_ fixture: DrillFixture, purpose: String, report: (WatchEvent) -> Void)
        async throws -> Sandbox?
    {
        guard let saved = try await fixture.builder.savedDeployment(on: fixture.checkpoint) else {
            return nil
        }
        let sandbox: Sandbox
        do {
            sandbox = try await fixture.builder.restore(saved, purpose: purpose, use: .visit)
        } catch is DrillError where !Task.isCancelled {
            report(
                WatchEvent(fixture.environment.profile.name, .note("the saved lab has not become healthy")))
            return nil
        }
        return try await leavingWayIn(to: sandbox, of: fixture)
    }

    private static func leavingWayIn(to sandbox: Sandbox, of fixture: DrillFixture) async throws -> Sandbox {
        do {
            try WayIn.leave(to: fixture.environment.profile.system(in: sandbox))
        } catch {
            await sandbox.close()
            throw error
        }
        return sandbox
    }

    private var lab: WatchTarget {
        WatchTarget(
            sandbox: sandbox, profile: profile, fixture: fixture, renewal: renewal, losses: losses)
    }

    private func take(_ save: FileWatcher.Save) async {
        held.formUnion(save.files)
        do {
            // Read the profile again at every save, since it holds the text of its scripts and the list of its files.
            profile = try fixture.environment.checkout.profile(named: first.name)
        } catch {
            return report(WatchEvent(save.files, .invalid(of: error), since: save.time))
        }
        let needs = SaveNeeds(of: held, in: profile, builtFrom: first)
        held = []
        if needs.needsNewLab {
            let words =
                "changes to machines, tools, provisioning, buckets and PostgreSQL do not apply to this running lab"
            report(
                WatchEvent(profile.manifestFile, .note("\(words); restart `drillctl watch` to apply them")))
        }
        if !needs.forLab.isEmpty {
            await queue.take(.init(files: needs.forLab, time: save.time), to: lab)
            if profile.gitOps != nil { await drills.discardSpare() }
        }
        if !needs.forRunbook.isEmpty {
            await drills.take(
                .init(files: needs.forRunbook, time: save.time), in: profile,
                isQuiet: needs.forRunbook == [profile.manifestFile])
        }
    }

    private func restore(for request: RestoreRequest) async throws {
        let old = request.question
        let asked = ContinuousClock.now
        await queue.stop()
        await sandbox.close()
        let began = ContinuousClock.now
        sandbox = try await Self.open(fixture, purpose: purpose)
        let edited = Set(watcher.files).union(original.keys).filter {
            Self.content(of: watcher.path(of: $0)) != original[$0]
        }
        var reply = RestoreResult(id: sandbox.id, seconds: began.duration(to: .now).seconds)
        if profile.gitOps == nil {
            reply.missing = edited.filter { !lab.names(for: [$0]).isEmpty }.sorted()
            // Apply the edited scripts of probes and changes again: they are not part of the lab, so a restore keeps them.
            try await lab.apply(edited.subtracting(reply.missing))
        } else {
            reply.isDeploying = true
            await queue.take(.init(files: edited.union([profile.manifestFile]), time: began), to: lab)
        }
        request.answer(reply)
        report(WatchEvent(old, .restored(reply), since: asked))
    }

    /// A link's target, or a file's digest and whether it is executable; nil if there is neither.
    private static func content(of path: String) -> String? {
        let files = FileManager.default
        if let target = try? files.destinationOfSymbolicLink(atPath: path) { return target }
        return (try? FileDigest.sha256(of: path)).map {
            $0 + (files.isExecutableFile(atPath: path) ? "*" : "")
        }
    }
}
