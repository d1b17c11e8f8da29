public import Evidence

/// A check that a healthy lab is enough like production; it needs neither a fault nor a section of the runbook.
public struct FidelityGate: Sendable, CustomStringConvertible {
    /// The name, such as `Parity`, that is used in verdicts, in the policy of `drillctl gate`, and for the test suite.
    public let name: String
    /// What the gate proves, in one sentence.
    public let summary: String
    let judgesDrift: Bool
    let check: @Sendable (CheckRun) async throws -> Void

    /// Describes a gate.
    ///
    /// - Parameter judgesDrift: Whether the gate runs even if the lab differs from `parity.yml`.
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
    /// - Throws: An error if no sandbox could be started for the gate.
    public func run(
        _ gate: FidelityGate, in run: CurrentRun = .on(.verdicts)
    ) async throws -> (verdict: Verdict, evidence: EvidenceCase) {
        let label = CaseLabel(.gate, drill: gate.name, name: gate.summary, say: environment.say)
        var fixture = self
        // A gate must see the machines' real software versions, and not those in the cache.
        fixture.observesAgain = true
        return try await fixture.inFreshLab(label, in: run) { sandbox, draft in
            var draft = draft
            // Drift means that the lab differs from `parity.yml`. It usually stops a case, but not a gate that judges it.
            if gate.judgesDrift, draft.hasDrift { draft.refusal = nil }
            return try await CheckRun.run(
                label, on: environment.profile.system(in: sandbox), draft: draft, gate.check)
        }
    }
}
