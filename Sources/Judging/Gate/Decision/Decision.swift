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
    /// The changed files of an app that the rules cannot search, such as pictures.
    let unsearchablePaths: [String]
    /// The drills and checks that the change requires.
    let drills: [RequiredRun]
    /// Remarks, such as hints that suggest more checks for the policy; they do not affect the decision.
    var notes: [String] = []
    /// The ways to go on, if damaged evidence is among the ``reasons``.
    var repairs: [String] = []

    /// The reasons for a refusal that running drills cannot fix.
    var reasons: [String] {
        problems.map(\.reason)
            + unapprovedFiles.map {
                "a person has to decide, because \($0.why): \($0.paths.joined(separator: ", "))"
            }
    }

    /// ``unapprovedPaths``, by the reason for which they need an approval.
    var unapprovedFiles: [(why: String, paths: [String])] {
        let unsearchable = Set(unsearchablePaths)
        return [
            (why: "the gate relies on", paths: unapprovedPaths.filter { !unsearchable.contains($0) }),
            (why: "the gate cannot search", paths: unapprovedPaths.filter(unsearchable.contains)),
        ].filter { !$0.paths.isEmpty }
    }

    var isAccepted: Bool { reasons.isEmpty && drills.allSatisfy(\.missing.isEmpty) }

    /// The classes that the change touches or that `--class` adds, in the order of their declaration.
    var classes: [ChangeClass] { Set(touches.map(\.changeClass) + asked).sorted() }
}
