import Evidence
import Foundation
import Runbooks

/// The result of one run of the gate: the decision, and the facts that led to it.
struct Promotion {
    /// The options of one run of the gate.
    struct Request {
        /// A folder inside the repository that contains the change.
        let repository: String
        /// The revision that the change will be merged into; nil for the default branch.
        let base: String?
        /// The evidence folder; nil for the default folders.
        let evidence: String?
        /// The path of a file with an earlier hash of the evidence, as `drillctl head` prints it.
        ///
        /// The gate compares the evidence with this hash, to detect whether old records were edited.
        let trustedHead: String?
        /// Whether evidence counts only if a trusted key signed it.
        let requiresSignature: Bool
        /// The value of `--decided`: the digests that a person has approved, separated by commas.
        let decided: String?
        /// The extra change classes that `--class` requires.
        let asked: Set<ChangeClass>
        /// Whether the user has given `--run` (run the missing drills) or `--approve` (sign an approval).
        ///
        /// CI must later accept what these options produce. So the gate then needs a full git clone, and requires
        /// signed evidence if the project has a trusted key.
        var isForRun = false
    }

    let lab: LabRepositories
    /// The configuration and the keys that the gate used for the decision.
    let applicable: ApplicableConfiguration
    /// The keys that the base trusts, which are the only keys that may approve a change.
    let keysOfBase: Set<PublicKey>
    /// The evidence folders that were read.
    let folders: [EvidenceStore]
    let verdicts: [ProvenVerdict]
    /// The changed files that need a person's approval; nil if there are none.
    let fileApproval: Approval?
    /// The effects of the change that a person must approve, such as data that `drillctl apply` lost; nil if there are
    /// none.
    let outcomeApproval: Approval?
    let decision: Decision

    /// The keys that may commit to the evidence branch.
    var branchKeys: Set<PublicKey> { applicable.keys.union(keysOfBase) }

    /// The changed files that still wait for a person's approval; nil if there are none.
    var missingApproval: Approval? { applicable.areFilesApproved ? nil : fileApproval }

    /// Reads the change and the evidence, and decides whether the change may be promoted.
    static func decide(_ request: Request) throws -> Promotion {
        let change = try ProposedChange.read(for: request)
        let fileApproval = try change.approval(of: change.pathsToApprove)
        let applicable = try ApplicableConfiguration.choose(
            for: change, areFilesApproved: change.isApproved(fileApproval))

        let builder = GateBuilder(request: request, change: change, applicable: applicable)
        let source = try builder.openEvidence()
        defer { source.close() }
        let gate = try builder.makeGate(reading: source)
        let (decision, outcomeApproval) = try decide(change, with: gate)
        return Promotion(
            lab: change.lab, applicable: applicable, keysOfBase: change.keysOfBase, folders: source.folders,
            verdicts: gate.verdicts, fileApproval: fileApproval, outcomeApproval: outcomeApproval,
            decision: decision)
    }

    /// Decides on a change, and takes into account whether a person has approved its effects.
    ///
    /// `drillctl apply` can find effects that need approval, such as lost data. A first decision shows which those are.
    ///
    /// - Returns: The decision, and the approval that the effects need; the approval is nil if they need none.
    private static func decide(_ change: ProposedChange, with gate: PromotionGate) throws -> (
        decision: Decision, outcomeApproval: Approval?
    ) {
        let firstDecision = try gate.decide(change.diff)
        let outcomeApproval = try change.approvalOfOutcome(in: firstDecision)
        guard change.isApproved(outcomeApproval) else { return (firstDecision, outcomeApproval) }
        // A person has already approved this outcome, so the gate decides again with that approval.
        var approvedGate = gate
        approvedGate.isOutcomeApproved = true
        return (try approvedGate.decide(change.diff), outcomeApproval)
    }

    /// Lists the actions that the user must take for the change to pass, one on each line.
    func nextSteps() -> [String] {
        NextSteps.lines(
            for: decision, under: applicable.configuration, digest: missingApproval?.digest,
            outcomeDigest: outcomeApproval?.digest, base: String(lab.changed.base.prefix(12)))
    }
}
