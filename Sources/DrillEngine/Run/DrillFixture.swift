import DrillManifest
public import Evidence
import Foundation
public import Machines

/// A profile whose checkpoint is ready, so that its cases can run, each in a sandbox of its own.
public struct DrillFixture: Sendable {
    /// The outcome of a request to run a case.
    public enum Outcome: Sendable {
        /// It ran, with this verdict and evidence.
        case ran(Verdict, EvidenceCase)
        /// The provider cannot represent it.
        case notRun(SkippedCase)
    }

    /// The project, profile and host.
    public let environment: DrillEnvironment
    /// The builder that restores the checkpoint.
    public let builder: CheckpointBuilder
    /// The healthy lab that every case begins with.
    public let checkpoint: Checkpoint

    /// The project's commit when the profile's files were read; nil if that is not known.
    var preparedAt: Commit?
    /// The project that the evidence is about: the lab's own, or the one whose change is applied to it.
    var subject: DrillEnvironment
    /// A sandbox that may have been restored before a case asks for one.
    package var spare: SpareLab?
    /// Whether the guests are asked what runs in them even if an earlier run has seen that, as the gate Parity needs.
    package var observesAgain = false
    let plainQuietRuns = QuietRuns.Shared()

    package init(environment: DrillEnvironment, builder: CheckpointBuilder, checkpoint: Checkpoint) {
        self.environment = environment
        subject = environment
        self.builder = builder
        self.checkpoint = checkpoint
    }

    /// Runs a case in a freshly restored lab, or lists it as not run if the provider lacks what it needs.
    ///
    /// - Parameters:
    ///   - adjust: Changes the plan, for a control or a mutation.
    ///   - body: Calls the drill's methods in their order.
    /// - Throws: An error if the case got no plan or no lab.
    public func run(
        _ one: DrillCase, in run: CurrentRun = .on(.verdicts), adjust: (inout DrillPlan) -> Void = { _ in },
        body: @Sendable (CaseRun, Scenario) async throws -> Void = { try await $0.play($1) }
    ) async throws -> Outcome {
        if let skipped = environment.skipping(one) {
            try await run.evidence(of: self).skip(skipped)
            environment.say("\(one.drill) / \(one.name): \(skipped.words)")
            return .notRun(skipped)
        }
        var plan = try await environment.judgedPlan(drill: one.drill, case: one.plain.name)
        plan.caseName = one.name
        plan.variant = one.variant
        adjust(&plan)
        let (verdict, evidence) = try await drill(plan, in: run) { caseRun in
            try await body(caseRun, caseRun.system.scenario(of: one.plain))
        }
        return .ran(verdict, evidence)
    }

    /// Returns a redactor that removes the checkpoint's secrets from a text.
    public func redactor() throws -> Redactor {
        try Redactor(environment.profile.secrets(in: checkpoint.safe))
    }

    /// Opens the evidence of one run: host, provider, commit and digests are written at once.
    ///
    /// Evidence of controls and of recoveries by hand is kept apart from verdicts of the runbook.
    func openRun(on shelf: EvidenceShelf, in store: EvidenceStore?, digests: Digests) async throws
        -> EvidenceRun
    {
        var record = RunRecord()
        record.provider = checkpoint.description.provider
        let limits = try checkpoint.limits + [LeftOutTasks(of: checkpoint)?.sentence].compactMap(\.self)
        record.providerLimits = limits.isEmpty ? nil : limits
        // A change is applied to the lab of its base, so the hosts of both are reachable at some time.
        let hosts = [environment, subject].flatMap { project in
            (project.profile as? any DownloadingProfile)?.hostsDuringDrills ?? []
        }
        record.reachableHosts = hosts.isEmpty ? nil : Set(hosts).sorted()
        record.profile = environment.profile.name
        record.wallLowered = try IsolationPolicy().isLowered
        record.shelf = shelf
        record.accelerator = checkpoint.virtualization.map { chosen in
            .init(name: chosen.accelerator.rawValue, tried: chosen.tried, reason: chosen.reason)
        }
        let commit = await Commit(of: subject.checkout)
        record.commit = commit.id
        let hasOtherCommit = commit != preparedAt ?? commit
        record.dirty = try isOutOfDate() || commit.dirty || hasOtherCommit
        record.gameDay = subject.settings.gameDay
        record.digests = digests
        if record.digests.clones?.values.contains(ProfileFiles.Clone.edited) == true { record.dirty = true }
        let usual = subject.evidence
        let store =
            store
            ?? (shelf == .verdicts ? usual : EvidenceStore(root: usual.root.appending(path: shelf.rawValue)))
        let run = try store.openRun(record, signedBy: SigningKey.standard())
        try DownloadRecord.copy(from: checkpoint, to: run)
        if let note = subject.settings.runNote {
            try run.record.id.write(toFile: note, atomically: false, encoding: .utf8)
        }
        return run
    }

    /// Checks whether the sources of the program or the lab changed after the build, and reports it if they did.
    private func isOutOfDate() throws -> Bool {
        let checkout = subject.checkout
        let newer = checkout.isSourceOfThisProgram ? BuildAge.own.newerSource(in: checkout.path) : nil
        let reasons = [
            newer.map { "this program is older than \($0)" },
            try builder.isCurrent(checkpoint) ? nil : "image or plays were edited since this lab was built",
        ].compactMap(\.self)
        for reason in reasons {
            environment.say(
                "\(reason), so its evidence is marked as coming from a dirty tree; next: \(checkout.isSourceOfThisProgram ? "make drill" : "drillctl run")"
            )
        }
        return !reasons.isEmpty
    }

    func digests() throws -> Digests {
        let profile = subject.profile
        var digests = try subject.checkout.digests(of: profile)
        digests.image = checkpoint.description.digests["image"]
        digests.checkpoint = checkpoint.description.digests["checkpoint"]
        digests.runbook = try FileDigest.sha256(of: profile.runbookPath)
        // For an applied change, this is the base's lab.
        let built = try environment.checkout.digests(of: environment.profile)
        digests.builtFrom = Digests.lab(plays: built.plays, clones: built.clones)
        return digests
    }
}
