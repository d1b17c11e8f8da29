import Basics
import Evidence
import Runbooks

/// A drill or a check that a change requires, with the state of each of its cases.
///
/// A check is `Apply` or a fidelity gate.
struct RequiredDrill: Sendable {
    /// The state of one case.
    struct Case: Sendable {
        let name: String
        /// The reasons why no verdict counts; empty if a verdict counts.
        var obstacles: [Obstacle]
        /// The share of the damaged items that `mayDiffer` excuses in the passed verdict, such as `1 of 6`.
        var declared: String?
        /// A warning that says how often the case failed with the same files before it passed.
        var earlierFailures: String?
        /// The warnings of the verdict that counts.
        var warnings: [String] = []
        /// For `Apply`, how the change is applied.
        var changeCase = ChangeCase.plain
        /// The results that a person must approve before the verdict counts, such as a declared loss.
        var toApprove: [String] = []
        /// For `Apply` and `Plan`, the newest verdict with the files of this change, even if it did not pass.
        var applied: ProvenVerdict?
        /// Whether the case is a bad-night variant of another case.
        var isVariant = false

        /// Whether one of the case's obstacles has any of these remedies.
        func needs(anyOf remedies: Set<Obstacle.Remedy>) -> Bool {
            obstacles.contains { remedies.contains($0.remedy) }
        }
    }

    let profile: String
    let drill: String
    /// The runbook's section; nil for `Apply` and the fidelity gates.
    let section: String?
    /// The change classes that require this drill.
    let classes: [ChangeClass]
    var cases: [Case]
    /// The data that the change touched and this drill restores; empty if a change class requires the drill anyway.
    var touchedData: [String] = []

    /// Whether this is the check `Apply`.
    var isApply: Bool { section == nil && drill == Verdict.applySuite }

    /// The cases for which no verdict counts.
    var missing: [Case] { cases.filter { !$0.obstacles.isEmpty } }

    /// The results of all cases that a person must approve.
    var toApprove: [String] { cases.flatMap(\.toApprove).distinct }
}
