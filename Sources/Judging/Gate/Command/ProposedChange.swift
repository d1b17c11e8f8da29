import Evidence
import Foundation

/// The change that the gate judges, with the gate configuration before and after it.
struct ProposedChange {
    let lab: LabRepositories
    /// The evidence branch of the repository that contains the change.
    let branch: EvidenceBranch
    let diff: ChangeDiff
    let configurationOfBase: GateConfiguration
    let configurationOfHead: GateConfiguration
    /// The changed paths that need a person's approval under the old or the new configuration.
    let pathsToApprove: [String]
    let keysOfBase: Set<PublicKey>
    /// The digests that a person has approved with `--decided`.
    let decidedDigests: [String]
    /// The time against which the age of verdicts and approvals is measured.
    let now: Date

    static func read(for request: Promotion.Request) throws -> ProposedChange {
        let lab = try LabRepositories.find(
            around: request.repository, base: request.base, pinned: request.pinned)
        let now = Date()
        let branch = try EvidenceBranch.read(from: lab.changed.repository)
        if request.isForRun { try branch.requireCompleteClone() }
        let (base, head) = try readConfigurations(of: lab)
        let diff = try readDiff(of: lab.changed, clone: head.clone)
        let pathsToApprove =
            Classification.pathsToApprove(in: diff, by: base)
            + Classification.pathsToApprove(in: diff, by: head)
        let keysOfBase = try lab.project.repository.trustedKeys(at: lab.project.base)
        return ProposedChange(
            lab: lab, branch: branch, diff: diff, configurationOfBase: base, configurationOfHead: head,
            pathsToApprove: pathsToApprove, keysOfBase: keysOfBase, decidedDigests: request.decidedDigests,
            now: now)
    }

    /// The paths of a clone get a prefix such as `clones/webapp/`, which the gate's rules expect.
    private static func readDiff(of changed: LabRepositories.Member, clone: ChangedClone?) throws
        -> ChangeDiff
    {
        let diff = try changed.repository.change(from: changed.base, to: changed.head)
        return diff.prefixingPaths(with: clone?.pathPrefix ?? "")
    }

    /// Reads the gate configuration before and after the change.
    ///
    /// The gate often decides with the old configuration alone, but it always checks that the new one can be read. If an
    /// unreadable configuration were merged, the gate could not accept any later change.
    private static func readConfigurations(of lab: LabRepositories) throws
        -> (base: GateConfiguration, head: GateConfiguration)
    {
        let project = lab.project
        var head = try project.repository.gateConfiguration(at: project.head)
        if !lab.isProjectChanged {
            let clones = try lab.clones(of: head, at: project.head)
            head.clone = try ChangedClone.find(in: lab, among: clones)
        }
        let isSameCommit = project.base == project.head
        var base = isSameCommit ? head : try project.repository.gateConfiguration(at: project.base)
        base.profilesOfOtherRevision = Array(head.profiles.values)
        head.profilesOfOtherRevision = Array(base.profiles.values)
        return (base, head)
    }

    /// Returns nil if `paths` is empty.
    func approval(of paths: [String], with outcome: [String] = []) throws -> Approval? {
        try Approval.describing(paths, with: outcome, in: lab.changed, clone: configurationOfHead.clone)
    }

    func approvalOfOutcome(in decision: Decision) throws -> Approval? {
        let outcome = decision.drills.flatMap(\.toApprove)
        guard !outcome.isEmpty else { return nil }
        // An approval becomes invalid when one of its files is edited. So it includes only the files that have a change
        // class, and an edit of the documentation needs no new approval.
        let filesWithClass = decision.touches.map(\.path)
        // With `--class`, a check can be required although no file has a class. Then all changed files are approved.
        let files = filesWithClass.isEmpty ? diff.files.map(\.path) : filesWithClass
        // A plan also depends on other files, such as those of the base. So the planned records are approved too.
        let plans = Set(decision.drills.flatMap(\.plansToApprove)).sorted()
        return try approval(of: files, with: outcome + plans)
    }

    /// Whether a person has given an approval, either with `--decided` or on the evidence branch.
    ///
    /// An approval is bound to the contents of the files, so a later commit that edits them needs a new approval.
    func isApproved(_ approval: Approval?) -> Bool {
        guard let approval else { return false }
        if decidedDigests.contains(approval.digest) { return true }
        let maxAgeDays = configurationOfBase.policy.maxAgeDays
        return branch.approves(approval.subject, by: keysOfBase, withinDays: maxAgeDays, of: now)
    }
}
