import Boundary
public import Evidence
public import Machines

/// The run of this process: one folder of evidence, which is opened at the first case.
///
/// It also holds the proof of the wall and what was observed in the guests.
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

    private let shelf: EvidenceShelf
    private let opened = Once<EvidenceRun>()
    private let observed = Once<Inspection.Parity>()
    private let standing = Once<Standing>()
    private let missed = MissedCases()

    private init(_ shelf: EvidenceShelf) { self.shelf = shelf }

    /// Records the run's first proof, whether or not it holds.
    static func keep(_ wall: [BoundaryCheck], in run: EvidenceRun) throws {
        guard run.record.boundary.isEmpty else { return }
        try run.update { $0.boundary = wall }
    }

    /// Throws if the run's first proof of the wall did not hold: then nothing more is injected in this run.
    static func mayGoOn(_ record: RunRecord) throws {
        try WallOrder(of: record).admit(
            record.boundary, or: "the wall did not hold when this run began, so nothing is injected in it")
    }

    /// Restores a lab for a case, runs `body` with it and the draft of the case's verdict, and ends the lab.
    ///
    /// - Throws: What `body` throws, or what kept the case from getting a lab. Then the case is unproven in the run's
    ///   evidence, unless the run was cut off.
    public nonisolated(nonsending) func withLab<Value>(
        for plan: DrillPlan, in workshop: Workshop, from checkpoint: Checkpoint,
        _ body: (Sandbox, VerdictDraft) async throws -> Value
    ) async throws -> Value {
        var hasLab = false
        do {
            let purpose = "\(plan.drill): \(plan.caseName)"
            return try await workshop.builder.restore(checkpoint, purpose: purpose).closing { sandbox in
                let draft = try await draft(in: workshop, from: checkpoint, proving: sandbox)
                try await missed.open(draft.run, blank: draft.verdict)
                hasLab = true
                return try await body(sandbox, draft)
            }
        } catch let error where !hasLab && !Task.isCancelled && !OpenSandboxes.areClosing {
            // If the evidence cannot be written either, the first error says more.
            try? await missed.add(
                plan, because: error, redactor: Redactor(SafeKeeping(folder: checkpoint.safe).secrets()))
            throw error
        }
    }

    /// Proves a sandbox's wall, and drafts the verdict of its case.
    ///
    /// What runs in the guests, and the lab's ``Standing``, are read only once a run, because all its sandboxes come
    /// from one checkpoint.
    public func draft(
        in workshop: Workshop, from checkpoint: Checkpoint, proving sandbox: Sandbox
    ) async throws -> VerdictDraft {
        let run = try await opened.value { [shelf] in
            try await workshop.openRun(with: checkpoint, on: shelf)
        }
        let inspection = Inspection(folder: workshop.folder, sandbox: sandbox)
        var draft = VerdictDraft(run, in: workshop)
        do {
            try Self.mayGoOn(run.record)
            try await inspection.proveWall { try Self.keep($0, in: run) }
        } catch {
            try Task.checkCancellation()
            // Beginning a case makes the run's record final, and that still lacks what runs in the guests. So there is
            // no draft.
            if run.record.observed.isEmpty, (try? Self.mayGoOn(run.record)) != nil { throw error }
            draft.refusal = error
            return draft
        }
        let parity = try await observed.value { try await inspection.observe() }
        if run.record.observed.isEmpty {
            try run.update { record in
                record.observed = parity.observations
                record.substitutions = parity.substitutions
            }
        }
        draft.verdict.sandbox.observed = parity.versions
        draft.verdict.sandbox.substitutions = parity.substitutions
        // If the lab is not as declared, a pass would say nothing about prod (PRD: drift = fail).
        draft.refusal = parity.drift.map(DrillEnding.unproven)
        do {
            // After a failed look, the next caller looks at its own sandbox, since the first one's lab may be stuck.
            draft.standing = try await eventually(
                "the lab's state is recorded", within: .seconds(240), every: .seconds(1)
            ) { [standing] in
                try await standing.value { try await Standing(of: Lab(sandbox)) }
            }
        } catch {
            try Task.checkCancellation()
            draft.refusal =
                draft.refusal ?? DrillEnding.unproven("the lab was not healthy to begin with: \(error)")
        }
        return draft
    }
}

/// A value that is made once and shared by all callers; if that fails, the next caller makes it again.
private actor Once<Value: Sendable> {
    private var making: Task<Value, any Error>?

    func value(_ make: @escaping @Sendable () async throws -> Value) async throws -> Value {
        let task = making ?? Task { try await make() }
        making = task
        do {
            return try await task.value
        } catch {
            if making == task { making = nil }
            throw error
        }
    }
}
