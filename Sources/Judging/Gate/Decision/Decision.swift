import Runbooks

/// The gate's decision on a change, with its reasons.
struct Decision: Sendable {
    let fileCount: Int
    let touches: [Classification.Touch]
    /// The extra change classes that `--class` requires.
    let asked: [ChangeClass]
    /// The reasons for a refusal that running drills cannot fix; empty for most changes.
    let reasons: [String]
    let pathsToApprove: [String]
    /// The drills and checks that the change requires.
    let drills: [RequiredRun]
    /// Hints that suggest more checks for the policy; the hints do not affect the decision.
    var notes: [String] = []
    /// The ways to go on, if damaged evidence is among the ``reasons``.
    var repairs: [String] = []

    var isAccepted: Bool { reasons.isEmpty && drills.allSatisfy(\.missing.isEmpty) }

    /// The classes that the change touches or that `--class` adds, in the order of their declaration.
    var classes: [ChangeClass] { Set(touches.map(\.changeClass) + asked).sorted() }
}
