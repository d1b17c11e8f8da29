package import DrillLab
import DrillManifest
package import Evidence
import Judges

/// A check that a healthy lab is enough like production; it needs neither a fault nor a section of the runbook.
public struct FidelityGate: Sendable, CustomStringConvertible {
    /// The name, such as `Parity`, that is used in verdicts, in the policy of `drillctl gate`, and for the test suite.
    public let name: String
    /// One sentence that says what this check proves about the lab.
    public let summary: String
    let judgesDrift: Bool
    package let check: @Sendable (CheckRun) async throws -> Void
    /// The title of the section with which ``check`` changes the lab; nil if it changes nothing.
    package var changingSection: String?

    /// Creates a gate; if `judgesDrift` is true, it runs even if the lab differs from its description in `parity.yml`.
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
    /// Starts a new sandbox, and runs `gate` in it.
    ///
    /// - Throws: An error if no sandbox could be started for the gate.
    package func run(
        _ gate: FidelityGate, in run: CurrentRun = .on(.verdicts)
    ) async throws -> (verdict: Verdict, evidence: EvidenceCase) {
        let label = CaseLabel(.gate, drill: gate.name, name: gate.summary, say: environment.say)
        var fixture = self
        // Cached versions could hide a difference from production.
        fixture.observesAgain = true
        return try await fixture.inFreshLab(label, in: run) { sandbox, draft in
            var draft = draft
            // A gate whose purpose is to report drift must run in spite of it.
            if gate.judgesDrift, draft.hasDrift { draft.refusal = nil }

            return try await CheckRun.run(
                label, on: environment.profile.system(in: sandbox), draft: draft, gate.check)
        }
    }

    /// The same checkpoint and evidence, with another description of the lab.
    package func with(profile: Profile) throws -> DrillFixture {
        var other = try DrillEnvironment(
            checkout: environment.checkout, profile: profile, provider: environment.provider,
            say: environment.say)
        other.settings = environment.settings
        var fixture = DrillFixture(environment: other, builder: builder, checkpoint: checkpoint)
        fixture.subject = subject
        fixture.observesAgain = observesAgain
        return fixture
    }
}

extension Profile {
    /// Its fidelity gates, in the order of the manifest.
    package var gates: [FidelityGate] { gateSettings.map(gate) }

    private func gate(_ settings: GateSettings) -> FidelityGate {
        switch settings {
        case .parity: return Parity.gate(of: self)
        case .canary(let canary):
            var gate = FidelityGate(name: "Canary", summary: "a new app works, link by link") {
                try await canary.check($0, of: self, in: self.testbed(in: $0.system.sandbox))
            }
            gate.changingSection = canary.title
            return gate
        case .idempotence:
            return FidelityGate(name: "Idempotence", summary: "the plays change nothing on the converged lab")
            {
                try await Idempotence().check($0, of: self, in: self.testbed(in: $0.system.sandbox))
            }
        case .plan(let plan):
            let summary = "no plan destroys data, breaks the zone, or changes DNS outside the throwaway zone"
            return FidelityGate(name: "Plan", summary: summary) {
                try await plan.check(plan.roots, in: $0, of: self, on: self.testbed(in: $0.system.sandbox))
            }
        }
    }
}
