import DrillManifest
public import Evidence
import Foundation
public import Machines
import Synchronization

/// A profile whose checkpoint is ready, so that its cases can run, each in a sandbox of its own.
public struct DrillFixture: Sendable {
    /// What became of a case.
    public enum Outcome: Sendable {
        /// It ran, with this verdict and evidence.
        case ran(Verdict, EvidenceCase)
        /// The provider cannot represent it.
        case notRun(SkippedCase)
    }

    /// The project, profile and host.
    public let environment: DrillEnvironment
    /// What restores the checkpoint.
    public let builder: CheckpointBuilder
    /// The healthy lab that every case begins with.
    public let checkpoint: Checkpoint

    /// The project's commit when the profile's files were read; nil if that is not known.
    var preparedAt: Commit?
    /// The project that the evidence is about: the lab's own, or the one whose change is applied to it.
    var subject: DrillEnvironment

    /// All cases of this process, whatever their drill.
    private static let tally = Mutex(CaseTally())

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
            environment.say("\(one.drill) / \(one.name): not run here; run it with: \(skipped.command)")
            return .notRun(skipped)
        }
        var plan = try await environment.judgedPlan(drill: one.drill, case: one.name)
        adjust(&plan)
        let (verdict, evidence) = try await self.run(one, as: plan, in: run, body: body)
        return .ran(verdict, evidence)
    }

    /// Runs a case by a given plan.
    func run(
        _ one: DrillCase, as plan: DrillPlan, in run: CurrentRun,
        body: @Sendable (CaseRun, Scenario) async throws -> Void
    ) async throws -> (verdict: Verdict, evidence: EvidenceCase) {
        try await self.run(plan, in: run) { sandbox, draft in
            let system = try environment.profile.system(in: sandbox)
            return try await CaseRun.run(plan, on: system, draft: draft) {
                try await body($0, system.scenario(of: one))
            }
        }
    }

    /// Restores a lab for `drill`, tells how the run stands afterwards, and holds a failed lab if KEEP asks for it.
    package func run(
        _ plan: some CasePlan, in run: CurrentRun,
        drill: (Sandbox, VerdictDraft) async throws -> (verdict: Verdict, evidence: EvidenceCase)
    ) async throws -> (verdict: Verdict, evidence: EvidenceCase) {
        var result = Verdict.Result.unproven
        Self.tally.withLock { $0.begin() }
        defer {
            // After Ctrl-C, every case that waited ends at once.
            if !OpenSandboxes.areClosing, !Task.isCancelled {
                plan.say("\(plan.drill) / \(plan.caseName): \(Self.tally.withLock { $0.end(result) })")
            }
        }
        return try await run.withLab(named: plan, of: self) { sandbox, draft in
            let ended = try await drill(sandbox, draft)
            result = ended.verdict.result
            // A lab that has seen real backups is always deleted.
            if run.shelf == .verdicts, result != .passed, ended.verdict.backups == nil {
                await Hold.ifAsked(try environment.profile.system(in: sandbox), because: ended.verdict.reason)
            }
            return ended
        }
    }

    /// What takes the checkpoint's secrets out of a text.
    public func redactor() throws -> Redactor {
        try Redactor(environment.profile.secrets(in: checkpoint.safe))
    }

    /// Opens the evidence of one run: host, provider, commit and digests are written at once.
    ///
    /// Evidence of controls and of recoveries by hand is kept apart from verdicts of the runbook. The run's name goes
    /// into the file that DRILL_RUN_NOTE names, for the script that started it: `latest` may soon be another run.
    func openRun(on shelf: EvidenceShelf, in store: EvidenceStore?) async throws -> EvidenceRun {
        let variables = ProcessInfo.processInfo.environment
        var record = RunRecord()
        record.provider = checkpoint.description.provider
        let limits = try checkpoint.limits + [LeftOutTasks(of: checkpoint)?.sentence].compactMap(\.self)
        record.providerLimits = limits.isEmpty ? nil : limits
        // A change is applied to the lab of its base, so the hosts of both are reachable at some time.
        let hosts = [environment, subject].flatMap {
            ($0.profile as? any DownloadingProfile)?.hostsDuringDrills ?? []
        }
        record.reachableHosts = hosts.isEmpty ? nil : Set(hosts).sorted()
        record.profile = environment.profile.name
        record.wallLowered = try IsolationPolicy().isLowered
        record.shelf = shelf
        record.accelerator = checkpoint.virtualization.map {
            .init(name: $0.accelerator.rawValue, tried: $0.tried, reason: $0.reason)
        }
        let commit = await Commit(of: subject.checkout)
        record.commit = commit.id
        record.dirty = try isOutOfDate() || commit.dirty || commit != preparedAt ?? commit
        record.gameDay = variables["DRILL_GAMEDAY"].flatMap { $0.isEmpty ? nil : $0 }
        record.digests = try digests()
        if record.digests.clones?.values.contains(ProfileFiles.Clone.edited) == true { record.dirty = true }
        let usual = subject.evidence
        let store =
            store
            ?? (shelf == .verdicts ? usual : EvidenceStore(root: usual.root.appending(path: shelf.rawValue)))
        let run = try store.openRun(record, signedBy: SigningKey.standard())
        try DownloadRecord.copy(from: checkpoint, to: run)
        if let note = variables["DRILL_RUN_NOTE"] {
            try run.record.id.write(toFile: note, atomically: false, encoding: .utf8)
        }
        return run
    }

    /// Whether the program or the lab was built from other files than those that are there now; says so if it was.
    private func isOutOfDate() throws -> Bool {
        let checkout = subject.checkout
        let newer = checkout.kind == .sources ? BuildAge.own.newerSource(in: checkout.path) : nil
        let reasons = [
            newer.map { "this program is older than \($0)" },
            try builder.isCurrent(checkpoint) ? nil : "image or plays were edited since this lab was built",
        ].compactMap(\.self)
        for reason in reasons {
            environment.say(
                "\(reason), so its evidence counts as that of a dirty tree; next: \(checkout.kind == .sources ? "make drill" : "drillctl run")"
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
        return digests
    }
}
