import Evidence
import Foundation
import Runbooks

/// The result of one run of the gate: the decision, and the facts that led to it.
struct Promotion {
    struct Request {
        /// A folder inside the repository that contains the change.
        let repository: String
        /// The revision that the change will be merged into; nil for the default branch.
        let base: String?
        /// The commits to judge; nil for those that the base and HEAD are now.
        let pinned: LabRepositories.Commits?
        /// The evidence folder; nil for the default folders.
        let evidence: String?
        /// The path of a file with an earlier hash of the evidence, as `drillctl head` prints it.
        ///
        /// The gate compares the evidence with this hash, to detect whether old records were edited.
        let trustedHead: String?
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

        var decidedDigests: [String] { decided?.split(separator: ",").map(String.init) ?? [] }

        /// The command that asks about the same change on the user's machine.
        var command: String {
            let options =
                (base.map { ["--base", $0] } ?? []) + asked.sorted().flatMap { ["--class", $0.rawValue] }
            return (["drillctl", "gate"] + options.map(\.quotedForShell)).joined(separator: " ")
        }
    }

    let request: Request
    let lab: LabRepositories
    let applicable: ApplicableConfiguration
    /// The keys that the base trusts, which are the only keys that may approve a change.
    let keysOfBase: Set<PublicKey>
    /// The evidence folders that were read.
    let folders: [EvidenceStore]
    let verdicts: [ProvenVerdict]
    /// The changed files that need a person's approval; nil if there are none.
    let fileApproval: Approval?
    /// The effects of the change that a person must approve, such as lost data; nil if there are none.
    let outcomeApproval: Approval?
    let decision: Decision

    /// The keys that may commit to the evidence branch.
    var branchKeys: Set<PublicKey> { applicable.keys.union(keysOfBase) }

    /// The changed files that still wait for a person's approval; nil if there are none.
    var missingApproval: Approval? { applicable.areFilesApproved ? nil : fileApproval }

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
            request: request, lab: change.lab, applicable: applicable, keysOfBase: change.keysOfBase,
            folders: source.folders,
            verdicts: gate.verdicts, fileApproval: fileApproval, outcomeApproval: outcomeApproval,
            decision: decision)
    }

    /// A first decision shows which effects need approval; `outcomeApproval` is nil if none does.
    private static func decide(_ change: ProposedChange, with gate: PromotionGate) throws -> (
        decision: Decision, outcomeApproval: Approval?
    ) {
        let firstDecision = try gate.decide(change.diff)
        let outcomeApproval = try change.approvalOfOutcome(in: firstDecision)
        guard change.isApproved(outcomeApproval) else { return (firstDecision, outcomeApproval) }
        var approvedGate = gate
        approvedGate.isOutcomeApproved = true
        return (try approvedGate.decide(change.diff), outcomeApproval)
    }

    /// Nil if the change is accepted.
    var refusal: Refusal? {
        let waitsForOutcome = decision.drills.flatMap(\.cases).contains { $0.needs(anyOf: [.approval]) }
        let call = Refusal.Call(
            command: request.command, decided: request.decidedDigests,
            base: String(lab.changed.base.prefix(12)),
            digestToApprove: (missingApproval ?? (waitsForOutcome ? outcomeApproval : nil))?.digest)
        return Refusal.of(decision, under: applicable.configuration, for: call)
    }
}
