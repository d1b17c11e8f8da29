package import DrillEngine
package import DrillLab
import DrillManifest
import Evidence
import Machines
import Provisioning

/// A change of nothing but planned-only roots, which their plans judge without any machine.
package struct PlannedChange: Sendable {
    private let profile: Profile
    private let files: [String]
    private let gate: PlanGate

    /// Nil if a changed file can take effect in a lab, or if a plan needs one.
    package init?(_ change: ProfileChange, to profile: Profile) {
        guard let gate = profile.planGate else { return nil }
        let roots = gate.roots.filter(\.isPlannedOnly)
        let states = roots.map(\.state)
        let inputs = ProvisioningInputs(of: profile)
        func isPlanned(_ file: String) -> Bool { file.lies(in: gate.plannedOnly + states) }
        func needsLab(_ file: String) -> Bool {
            if profile.changes.contains(where: { $0.entry.covers(file) }) { return true }
            if states.contains(file) { return false }
            return inputs.includes(file) || !(isPlanned(file) || file.hasSuffix(".md"))
        }
        guard change.images.new.isEmpty, change.files.contains(where: isPlanned),
            !change.files.contains(where: needsLab),
            !roots.contains(where: \.runsCommands)
        else { return nil }
        self.profile = profile
        self.gate = gate
        files = change.files
    }

    /// Plans the changed code in a sandbox that has the base's files.
    package func review(in run: CheckRun) async throws {
        await run.note("The change was only planned. Nothing was applied, and no machine was started.")
        let sandbox = run.system.sandbox
        try await OperatorHome.fill(in: profile.testbed(in: sandbox))
        let testbed = try await Rollout(of: files, in: profile).deliver(to: sandbox)
        try await gate.check(gate.roots.filter(\.isPlannedOnly), in: run, of: profile, on: testbed)
    }
}
