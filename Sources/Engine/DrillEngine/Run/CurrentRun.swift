import Boundary
import DrillLab
import DrillManifest
package import Evidence
package import Foundation
package import Machines
import Synchronization

/// The state that all cases of one run share.
///
/// It has the evidence folder, the result of the isolation check, and the lab's software versions.
package actor CurrentRun {
    private static let verdicts = CurrentRun(.verdicts)
    private static let controls = CurrentRun(.controls)
    private static let byHand = CurrentRun(.byHand)

    /// Returns this process's run for one kind of evidence: verdicts, controls or recoveries by hand.
    package static func on(_ shelf: EvidenceShelf) -> CurrentRun {
        switch shelf {
        case .verdicts: verdicts
        case .controls: controls
        case .byHand: byHand
        }
    }

    nonisolated let shelf: EvidenceShelf
    private let store: EvidenceStore?
    private let openedEvidence = Once<EvidenceRun>()
    private let digests = Once<Digests>()
    private let observedParity = Once<Inspection.Parity>()
    private let baseline = Once<Baseline>()
    private nonisolated let openedFolders = Mutex<(evidence: URL, secrets: String)?>(nil)
    private let missedCases = MissedCases()

    /// Creates a separate run, in addition to those that ``on(_:)`` returns.
    ///
    /// If `store` is nil, the evidence goes to the usual folder for `shelf`.
    package init(_ shelf: EvidenceShelf, in store: EvidenceStore? = nil) {
        self.shelf = shelf
        self.store = store
    }

    /// Returns the run's evidence; the first call creates its folder.
    ///
    /// After this call, ``folders`` tells where the evidence and the checkpoint's secrets are.
    package func evidence(of fixture: DrillFixture) async throws -> EvidenceRun {
        let run = try await openedEvidence.value { [shelf, store, digests] in
            let labDigests = try await digests.value(fixture.digests)
            return try await fixture.openRun(on: shelf, in: store, digests: labDigests)
        }
        openedFolders.withLock { $0 = (evidence: run.folder, secrets: fixture.checkpoint.safe) }
        return run
    }

    /// The run's evidence folder and the checkpoint's folder of secrets; nil until the evidence is opened.
    package nonisolated var folders: (evidence: URL, secrets: String)? { openedFolders.withLock(\.self) }

    /// Saves the results of the run's first isolation check, even if it failed; later calls do nothing.
    static func keep(_ proof: [BoundaryCheck], in run: EvidenceRun) throws {
        guard run.record.boundary.isEmpty else { return }
        try run.update { $0.boundary = proof }
    }

    /// Throws if the run's first isolation check failed, so that no further fault is injected in this run.
    static func requireIsolation(_ record: RunRecord) throws {
        try IsolationPolicy(of: record).admit(
            record.boundary,
            or: "the isolation check failed when this run began, so no fault is injected")
    }

    /// Restores a lab for a case, calls `body` with the lab and a draft of the verdict, and then deletes the lab.
    ///
    /// - Throws: The error of `body`, or the error that prevented the lab from starting. Without a lab, the case is
    ///   recorded as unproven, unless the run was interrupted.
    package nonisolated(nonsending) func withLab<Value>(
        for plan: DrillPlan, of fixture: DrillFixture, _ body: (Sandbox, VerdictDraft) async throws -> Value
    ) async throws -> Value {
        try await withLab(labelled: plan.label, of: fixture, body)
    }

    /// Does the same as ``withLab(for:of:_:)`` for a case that is given only by its label.
    package nonisolated(nonsending) func withLab<Value>(
        labelled label: CaseLabel, of fixture: DrillFixture,
        _ body: (Sandbox, VerdictDraft) async throws -> Value
    ) async throws -> Value {
        var hasLab = false
        // To save time, the digests of the lab's files are computed while the lab is restored. If that fails, the error is
        // ignored here. `evidence(of:)` later tries again, and throws if it fails too.
        Task { [digests] in _ = try? await digests.value(fixture.digests) }
        do {
            let spare = await fixture.takeSpare(for: label)
            let restored =
                if let spare { spare.sandbox } else { try await fixture.restoreSandbox(for: label) }
            return try await restored.closing { sandbox in
                if !sandbox.machines.isEmpty { label.say("\(label.title): checking the restored lab") }
                var draft = try await draft(
                    of: fixture, proving: sandbox, provedBy: spare?.reading?.isolation)
                if let spare { draft.addDetails(of: spare, profile: fixture.environment.profile) }
                // Earlier cases whose lab did not start are still waiting for their `unproven` verdicts. Write those
                // now, because this lab has supplied the facts that the run's record needs.
                try await missedCases.open(draft.run, blank: draft.verdict)
                hasLab = true
                return try await body(sandbox, draft)
            }
        } catch let error where !hasLab && !Task.isCancelled && !OpenSandboxes.areClosing {
            // The lab did not start, so the case is recorded as unproven. `try?` keeps the original error for the caller.
            try? await missedCases.add(label, because: error, redactor: fixture.redactor())
            throw error
        }
    }

    /// Checks the isolation of a sandbox, and prepares a draft of the verdict of its case.
    ///
    /// The software versions and the lab's ``Baseline`` are read only once in a run, because all sandboxes of a run
    /// come from the same checkpoint.
    ///
    /// - Parameter proof: The isolation checks that this sandbox has had as a spare.
    package func draft(
        of fixture: DrillFixture, proving sandbox: Sandbox, provedBy proof: [BoundaryCheck]? = nil
    )
        async throws -> VerdictDraft
    {
        let run = try await evidence(of: fixture)
        let profile = fixture.environment.profile
        let system = try profile.system(in: sandbox)
        let inspection = Inspection(profile: profile, system: system, knownIsolation: proof)
        var draft = VerdictDraft(run) { try profile.secrets(in: $0) }
        draft.quietRuns = fixture.quietRuns
        draft.mayDiffer = fixture.subject.mayDiffer

        if let refusal = try await checkIsolation(with: inspection, in: run) {
            draft.refusal = refusal
            return draft
        }
        draft.add(try await parity(of: fixture, with: inspection, in: run))
        // A profile may define no machines, and then has no baseline.
        if !sandbox.machines.isEmpty { try await addBaseline(of: system, to: &draft) }
        return draft
    }

    private func addBaseline(of system: any RunningLab, to draft: inout VerdictDraft) async throws {
        do {
            draft.baseline = try await sharedBaseline(readFrom: system)
        } catch {
            try Task.checkCancellation()
            if draft.refusal == nil {
                draft.refusal = DrillEnding.unproven("the lab was not healthy at the start: \(error)")
            }
        }
    }

    /// Checks that a sandbox is isolated from production.
    ///
    /// - Returns: Nil if the sandbox is isolated. Otherwise the error of the check, which becomes the case's verdict.
    /// - Throws: The error of the check, if the verdict must be written later.
    private func checkIsolation(with inspection: Inspection, in run: EvidenceRun) async throws -> (any Error)?
    {
        do {
            try Self.requireIsolation(run.record)
            try await inspection.proveIsolation { checks in try Self.keep(checks, in: run) }
            return nil
        } catch {
            try Task.checkCancellation()
            // The first verdict of a run makes `run.json` read-only. So no verdict may be written while that file still
            // waits for the lab's software versions.
            let mustDelayVerdict = Self.stillExpectsVersions(run.record)
            if mustDelayVerdict { throw error }
            return error
        }
    }

    /// Whether the run's record has no software versions yet, and a later case may still add them.
    private static func stillExpectsVersions(_ record: RunRecord) -> Bool {
        let softwareVersions = record.observed
        guard softwareVersions.isEmpty else { return false }
        // After a failed first isolation check, each later case stops before it reads the versions.
        let laterCasesMayRun = (try? requireIsolation(record)) != nil
        return laterCasesMayRun
    }

    /// Only the first call of a run compares the versions with `parity.yml`; later calls return the same result.
    private func parity(of fixture: DrillFixture, with inspection: Inspection, in run: EvidenceRun)
        async throws -> Inspection.Parity
    {
        try await observedParity.value {
            let parity =
                try await fixture.observesAgain
                ? inspection.observe() : inspection.cachedOrObserved(for: fixture)
            try run.update { record in
                record.observed = parity.observations
                record.observedAt = parity.taken
                record.substitutions = parity.substitutions
            }
            return parity
        }
    }

    /// The first case that asks reads the baseline; if that fails, each waiting case tries with its own sandbox.
    private func sharedBaseline(readFrom system: any RunningLab) async throws -> Baseline {
        try await eventually("the lab's state is recorded", within: .seconds(240), every: .seconds(1)) {
            [baseline] in
            try await baseline.value { try await system.baseline() }
        }
    }
}

extension DrillFixture {
    fileprivate func takeSpare(for label: CaseLabel) async -> SpareSandbox.Taken? {
        if let spare { return await spare.take() }
        guard let taken = await keeper?.take(for: self) else { return nil }
        label.say("\(label.title): taking the spare lab")
        return taken
    }

    fileprivate func restoreSandbox(for label: CaseLabel) async throws -> Sandbox {
        // A sandbox that has only the operator's side needs little CPU.
        let use: SandboxUse = builder.plan.machines.isEmpty ? .visit : .drill
        return try await builder.restore(checkpoint, purpose: "\(label.drill): \(label.name)", use: use)
    }
}

extension VerdictDraft {
    /// The case is unproven if the versions differ from `parity.yml`, because it would say nothing about production.
    fileprivate mutating func add(_ parity: Inspection.Parity) {
        verdict.sandbox.observed = parity.versions
        verdict.sandbox.substitutions = parity.substitutions
        refusal = parity.drift.map(DrillEnding.unproven)
        hasDrift = parity.drift != nil
    }

    fileprivate mutating func addDetails(of spare: SpareSandbox.Taken, profile: Profile) {
        if let reading = spare.reading, reading.isValid(for: profile) { earlyReading = reading }
        verdict.sandbox.spareSeconds = spare.began.duration(to: .now).seconds.rounded()
    }
}
