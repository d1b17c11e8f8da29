import Boundary
import DrillManifest
public import Evidence
package import Foundation
public import Machines
import Synchronization

/// One run: a folder of evidence, which is opened at its first case.
///
/// It also holds the proof of the isolation and what was observed in the guests.
public actor CurrentRun {
    private static let verdicts = CurrentRun(.verdicts)
    private static let controls = CurrentRun(.controls)
    private static let byHand = CurrentRun(.byHand)

    /// The run of this process whose evidence goes to this shelf.
    public static func on(_ shelf: EvidenceShelf) -> CurrentRun {
        switch shelf {
        case .verdicts: verdicts
        case .controls: controls
        case .byHand: byHand
        }
    }

    nonisolated let shelf: EvidenceShelf
    private let store: EvidenceStore?
    private let opened = Once<EvidenceRun>()
    private let digests = Once<Digests>()
    private let observed = Once<Inspection.Parity>()
    private let baseline = Once<any Baseline>()
    private nonisolated let places = Mutex<(evidence: URL, secrets: String)?>(nil)
    private let missed = MissedCases()

    /// Another run beside this process's own; without a store, its evidence goes to the shelf's usual folder.
    public init(_ shelf: EvidenceShelf, in store: EvidenceStore? = nil) {
        self.shelf = shelf
        self.store = store
    }

    /// The run's evidence, which is opened by the first call.
    public func evidence(of fixture: DrillFixture) async throws -> EvidenceRun {
        let run = try await opened.value { [shelf, store, digests] in
            try await fixture.openRun(on: shelf, in: store, digests: digests.value(fixture.digests))
        }
        places.withLock { $0 = (run.folder, fixture.checkpoint.safe) }
        return run
    }

    /// The folders of the run's evidence and of its checkpoint's secrets; nil until it is opened.
    package nonisolated var folders: (evidence: URL, secrets: String)? { places.withLock(\.self) }

    /// Records the run's first isolation check, whether or not it succeeded.
    static func keep(_ proof: [BoundaryCheck], in run: EvidenceRun) throws {
        guard run.record.boundary.isEmpty else { return }
        try run.update { $0.boundary = proof }
    }

    /// Throws if the run's first isolation check failed, so that no further fault is injected in this run.
    static func mayGoOn(_ record: RunRecord) throws {
        try IsolationPolicy(of: record).admit(
            record.boundary,
            or: "the isolation check failed when this run began, so no fault is injected")
    }

    /// Restores a lab for a case, runs `body` with it and the draft of the case's verdict, and ends the lab.
    ///
    /// - Throws: The error of `body`, or the error that prevented the lab from starting. Without a lab, the case is
    ///   recorded as unproven, unless the run was interrupted.
    public nonisolated(nonsending) func withLab<Value>(
        for plan: DrillPlan, of fixture: DrillFixture, _ body: (Sandbox, VerdictDraft) async throws -> Value
    ) async throws -> Value {
        try await withLab(labelled: plan.label, of: fixture, body)
    }

    nonisolated(nonsending) func withLab<Value>(
        labelled label: CaseLabel, of fixture: DrillFixture,
        _ body: (Sandbox, VerdictDraft) async throws -> Value
    ) async throws -> Value {
        var hasLab = false
        // The digests are computed during the restore. If that fails, opening the evidence reports the error.
        Task { [digests] in _ = try? await digests.value(fixture.digests) }
        do {
            let spare = await fixture.spare?.take()
            let restored =
                if let spare {
                    spare.sandbox
                } else {
                    try await fixture.builder.restore(
                        fixture.checkpoint, purpose: "\(label.drill): \(label.name)",
                        use: fixture.builder.plan.machines.isEmpty ? .visit : .drill)
                }
            return try await restored.closing { sandbox in
                if !sandbox.machines.isEmpty { label.say("\(label.title): checking the restored lab") }
                var draft = try await draft(of: fixture, proving: sandbox)
                if spare?.reading?.holds(for: fixture.environment.profile) == true {
                    draft.earlyReading = spare?.reading
                }
                if let age = spare?.age, age > .seconds(60) {
                    draft.verdict.note(
                        "The lab had waited for \(age.inWords), and its jobs may have run. `drillctl run` uses a fresh one."
                    )
                }
                try await missed.open(draft.run, blank: draft.verdict)
                hasLab = true
                return try await body(sandbox, draft)
            }
        } catch let error where !hasLab && !Task.isCancelled && !OpenSandboxes.areClosing {
            // If the evidence cannot be written either, the first error says more.
            try? await missed.add(label, because: error, redactor: fixture.redactor())
            throw error
        }
    }

    /// Proves a sandbox's isolation, and drafts the verdict of its case.
    ///
    /// What runs in the guests, and the lab's ``Baseline``, are read only once a run, because all its sandboxes come
    /// from one checkpoint.
    public func draft(of fixture: DrillFixture, proving sandbox: Sandbox) async throws -> VerdictDraft {
        let run = try await evidence(of: fixture)
        let profile = fixture.environment.profile
        let system = try profile.system(in: sandbox)
        let inspection = Inspection(profile: profile, system: system)
        var draft = VerdictDraft(run, of: fixture.subject.checkout) { try profile.secrets(in: $0) }
        draft.quietRuns = fixture.quietRuns
        draft.mayDiffer = fixture.subject.mayDiffer
        do {
            try Self.mayGoOn(run.record)
            try await inspection.proveIsolation { try Self.keep($0, in: run) }
        } catch {
            try Task.checkCancellation()
            // Beginning a case makes the run's record final. If the record still lacks the observations of the guests
            // and later cases may go on, this case must not begin, so it gets no draft.
            if run.record.observed.isEmpty, (try? Self.mayGoOn(run.record)) != nil { throw error }
            draft.refusal = error
            return draft
        }
        let parity = try await observed.value {
            let parity =
                try await fixture.observesAgain ? inspection.observe() : inspection.observe(onceFor: fixture)
            try run.update { record in
                record.observed = parity.observations
                record.observedAt = parity.taken
                record.substitutions = parity.substitutions
            }
            return parity
        }
        draft.verdict.sandbox.observed = parity.versions
        draft.verdict.sandbox.substitutions = parity.substitutions
        // If the lab is not as declared, a pass would say nothing about prod.
        draft.refusal = parity.drift.map(DrillEnding.unproven)
        draft.hasDrift = parity.drift != nil
        guard !sandbox.machines.isEmpty else { return draft }
        do {
            // After a failure the next caller reads its own sandbox, since the first one's lab may be stuck.
            draft.baseline = try await eventually(
                "the lab's state is recorded", within: .seconds(240), every: .seconds(1)
            ) { [baseline] in
                try await baseline.value { try await system.baseline() }
            }
        } catch {
            try Task.checkCancellation()
            draft.refusal =
                draft.refusal ?? DrillEnding.unproven("the lab was not healthy at the start: \(error)")
        }
        return draft
    }
}
