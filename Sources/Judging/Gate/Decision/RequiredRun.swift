import Basics
import Evidence
import Runbooks

/// A drill or a check that a change requires, with the state of each of its cases.
///
/// Examples of checks are `Apply`, which applies the change, and `Parity`, which compares the lab with production.
struct RequiredRun: Sendable {
    struct Case: Sendable {
        let name: String
        /// The reasons why no verdict counts; empty if a verdict counts.
        var obstacles: [Obstacle]
        /// How many of the damaged items were allowed to stay different, such as `1 of 6`; nil if there are none.
        ///
        /// The run did not show that these items were restored, but the case's `mayDiffer` list accepts that.
        var declared: String?
        /// A warning that says how often the case failed with the same files before it passed.
        var earlierFailures: String?
        /// The problems that the accepted run noticed, but that did not change its result.
        var warnings: [String] = []
        /// The way in which `drillctl apply` tests the change in this case, for example by applying it twice.
        var changeCase = ChangeCase.plain
        /// The results that a person must approve before the verdict counts, such as a loss that `--may-differ` allowed.
        var toApprove: [String] = []
        /// The newest verdict of `Apply` or `Plan` for this change, passed or not.
        @Indirect var applied: ProvenVerdict?
        /// Whether the case is a bad-night variant of another case.
        var isVariant = false

        var hasFailed: Bool { obstacles.contains { $0.setback?.hasFailed == true } }

        func needs(anyOf remedies: Set<Obstacle.Remedy>) -> Bool {
            obstacles.contains { remedies.contains($0.remedy) }
        }
    }

    let profile: String
    let drill: String
    /// The runbook's section; nil for a check such as `Apply`, which follows no section.
    let section: String?
    /// The change classes that require this drill.
    let classes: [ChangeClass]
    var cases: [Case]
    /// The data, such as a database, that the change touches and that this drill restores.
    ///
    /// The list says why the drill is required. It is empty if a change class already requires the drill.
    var touchedData: [String] = []

    var isApply: Bool { section == nil && drill == Verdict.applySuite }

    var missing: [Case] { cases.filter { !$0.obstacles.isEmpty } }

    var toApprove: [String] { cases.flatMap(\.toApprove).distinct }

    /// The digests of the DNS changes in the plans whose results a person must approve.
    ///
    /// A bad-night variant applies the same change, so its plans need no approval of their own.
    var plansToApprove: [String] {
        cases.filter { !$0.toApprove.isEmpty && !$0.isVariant }.flatMap {
            $0.applied?.change?.planDigests ?? []
        }
    }
}
