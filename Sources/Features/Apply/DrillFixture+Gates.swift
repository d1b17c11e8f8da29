package import DrillEngine
import DrillLab
import DrillManifest
import Evidence

extension DrillFixture {
    /// Runs a fidelity gate.
    ///
    /// If it follows a section that changes the lab, that is also judged as a change.
    package func check(_ gate: FidelityGate, in run: CurrentRun = .on(.verdicts)) async throws -> Ending {
        guard let section = gate.changingSection else {
            return try await self.run(gate, in: run)
        }
        let change = ProfileChange(
            following: section, in: environment.profile, environment: environment)
        let label = CaseLabel(.gate, drill: gate.name, name: gate.summary, say: environment.say)
        var base = try with(profile: change.before)
        base.observesAgain = true
        return try await ChangeRun(change, madeBy: GateSteps(check: gate.check), on: base, label: label)
            .ending(labelled: label, in: run)
    }
}
