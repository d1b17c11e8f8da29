import Runbooks

/// The gate's decision on a change, with its reasons.
struct Decision: Sendable {
    let touches: [Classification.Touch]
    /// The extra change classes that `--class` requires.
    let asked: [ChangeClass]
    /// What neither a drill nor an approval can fix; empty for most changes.
    let problems: [Problem]
    /// The changed files that still wait for a person's approval.
    let unapprovedPaths: [String]
    /// The drills and checks that the change requires.
    let drills: [RequiredRun]
    /// Remarks, such as hints that suggest more checks for the policy; they do not affect the decision.
    var notes: [String] = []
    /// The ways to go on, if damaged evidence is among the ``reasons``.
    var repairs: [String] = []

    /// The reasons for a refusal that running drills cannot fix.
    var reasons: [String] {
        let files = unapprovedPaths.joined(separator: ", ")
        let approval = "a person has to decide, because the gate relies on: \(files)"
        return problems.map(\.reason) + (unapprovedPaths.isEmpty ? [] : [approval])
    }

    var isAccepted: Bool { reasons.isEmpty && drills.allSatisfy(\.missing.isEmpty) }

    /// The classes that the change touches or that `--class` adds, in the order of their declaration.
    var classes: [ChangeClass] { Set(touches.map(\.changeClass) + asked).sorted() }
}
