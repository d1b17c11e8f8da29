import Basics
import Boundary
import DrillLab
import Judges
import Machines
import Operator
import Runbooks

/// Finds out why the last step of a section has failed or has not ended, where its own output does not say that.
struct StoppedStep {
    let step: StepRecord
    let section: Section
    let system: any RunningLab
    /// Whether the step ran into the drill's timeout, or into that of its own command.
    let hasWaited: Bool
    let secondsSinceSectionBegan: Double

    static let switchingOn =
        "If a person switches it on, give the step after that `manual: {minutes: 2, does: bring-back}` under `runbook.steps`."

    /// Further facts with the next step, and whether they show that no faster host would have helped.
    func cause() async -> (explanation: Explanation, isCertain: Bool) {
        if let off = try? await system.probeWithoutMachine()?.machine {
            // A section with a manual step may be about to bring the machine back.
            let hasManualStep = section.steps.contains { $0.role == .human }
            return (
                Explanation(["\(off) is still off"], next: hasManualStep ? nil : Self.switchingOn),
                !hasManualStep
            )
        }
        if let strictness = step.strictness {
            let next = "If the step is right as it is, set `shell: as typed` under `runbook`."
            return (Explanation([strictness.words], next: next), true)
        }
        guard hasWaited else { return (Explanation([]), false) }
        let pods = await system.pendingPods(since: secondsSinceSectionBegan)
        let next = "The step was still making progress. If it needs more time, set the drill's `stepTimeout`."
        return (Explanation(pods.map(\.asQuote), next: step.wasAdvancing ? next : nil), false)
    }
}
