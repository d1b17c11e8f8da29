package import Evidence
package import Machines

/// One case of profile `lab` as it runs, in terms of that lab's own faults and cases.
///
/// Each method forwards to `CaseRun`, which drills any profile.
package actor Drill {
    /// The lab that is broken and recovered.
    package nonisolated let lab: Lab
    private let run: CaseRun

    private init(lab: Lab, run: CaseRun) {
        self.lab = lab
        self.run = run
    }

    /// Runs one case of a drill and writes its verdict, whatever happens on the way.
    package static func run(
        _ plan: DrillPlan, on sandbox: Sandbox, draft: VerdictDraft,
        _ body: @Sendable (Drill) async throws -> Void
    ) async throws -> (verdict: Verdict, evidence: EvidenceCase) {
        let lab = try Lab(sandbox)
        return try await CaseRun.run(plan, on: lab, draft: draft) { try await body(Drill(lab: lab, run: $0)) }
    }

    /// Brings the lab into the state in which the case begins, and checks that it is healthy.
    package func steadyState(of one: ExperimentCase) async throws {
        try await run.steadyState(of: lab.scenario(of: one))
    }

    /// Makes one real thing go wrong.
    package func inject(_ fault: any Fault) async throws {
        try await run.inject(LabFault(fault: fault, lab: lab))
    }

    /// Confirms the fault from another place than the one where it was injected.
    package func confirm() async throws { try await run.confirm() }

    /// Follows the section of the runbook to the letter.
    package func followSection(of one: ExperimentCase) async throws {
        try await run.followSection(of: lab.scenario(of: one))
    }

    /// Leaves the recovery to a person instead of following the section.
    package func leaveToAPerson(_ one: ExperimentCase) {
        leftToAPerson = one
    }

    /// Waits until the lab is healthy again, redundancy included, and every store acknowledges again.
    package func settle() async throws {
        await handOver()
        try await run.settle()
    }

    /// Reads every write back from every store and compares it with what was sent.
    package func checkLedger() async throws {
        await handOver()
        try await run.checkLedger()
    }

    /// The case that was left to a person.
    ///
    /// `leaveToAPerson(_:)` is not `async`, so the next `async` method passes the case on to the engine.
    private var leftToAPerson: ExperimentCase?

    private func handOver() async {
        if let one = leftToAPerson.take() { await run.leaveToAPerson(lab.scenario(of: one)) }
    }
}
