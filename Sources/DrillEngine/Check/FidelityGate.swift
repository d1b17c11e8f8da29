public import Evidence

/// A check of whether a healthy lab can stand for production; it needs neither a fault nor a section.
public struct FidelityGate: Sendable, CustomStringConvertible {
    /// Its name in verdicts and in the gate's policy, and that of its suite.
    public let name: String
    /// The statement that is true if the gate passes.
    public let summary: String
    let judgesDrift: Bool
    let check: @Sendable (CheckRun) async throws -> Void

    /// Describes a gate.
    ///
    /// - Parameter judgesDrift: Whether it also runs in a lab that is not as `parity.yml` declares.
    package init(
        name: String, summary: String, judgesDrift: Bool = false,
        check: @escaping @Sendable (CheckRun) async throws -> Void
    ) {
        self.name = name
        self.summary = summary
        self.judgesDrift = judgesDrift
        self.check = check
    }

    /// Its summary, which Swift Testing shows for the test case.
    public var description: String { summary }
}

extension DrillFixture {
    /// Runs a fidelity gate in a freshly restored lab.
    ///
    /// - Throws: An error if it got no lab.
    public func run(
        _ gate: FidelityGate, in run: CurrentRun = .on(.verdicts)
    ) async throws -> (verdict: Verdict, evidence: EvidenceCase) {
        let label = CaseLabel(.gate, drill: gate.name, name: gate.summary, say: environment.say)
        var fixture = self
        fixture.observesAgain = true
        return try await fixture.inFreshLab(label, in: run) { sandbox, draft in
            var draft = draft
            if gate.judgesDrift, draft.hasDrift { draft.refusal = nil }
            return try await CheckRun.run(
                label, on: environment.profile.system(in: sandbox), draft: draft, gate.check)
        }
    }
}
